package io.myriad.whatif.source;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.webhook.MatchConstraints;
import io.myriad.apiserver.admission.webhook.Rule;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.ObjectKey;

/**
 * An admission webhook of the source. The copy never calls it.
 *
 * @param conditional whether it has match conditions, which are not evaluated
 * @param service its backend; null if it has a URL
 */
public record Webhook(String name, boolean mutating, boolean failClosed, boolean conditional,
        @Nullable ObjectKey service, List<Rule> rules, LabelSelector namespaces, LabelSelector objects) {
    /** Returns the webhooks of a configuration, and none for another kind of object. */
    static Stream<Webhook> allOf(JsonNode configuration) {
        boolean mutating = configuration.path("kind").asString("").startsWith("Mutating");
        return configuration.path("webhooks").valueStream().map(webhook -> {
            JsonNode service = webhook.path("clientConfig").path("service");
            return new Webhook(webhook.path("name").asString(""), mutating,
                    !webhook.path("failurePolicy").asString("").equals("Ignore"),
                    !webhook.path("matchConditions").isEmpty(), service.isObject() ? key(service) : null,
                    webhook.path("rules").valueStream().map(Rule::of).toList(),
                    MatchConstraints.selector(webhook.path("namespaceSelector")),
                    MatchConstraints.selector(webhook.path("objectSelector")));
        });
    }

    static ObjectKey key(JsonNode service) {
        return new ObjectKey(service.path("namespace").asString(""), service.path("name").asString(""));
    }

    /** Whether it is called for the creation of a pod. */
    public boolean matchesPod(Map<String, String> namespaceLabels, Map<String, String> labels) {
        return matches(true, Resources.PODS, namespaceLabels, labels);
    }

    /**
     * Whether it is called for the creation or the update of an object.
     *
     * @param namespaceLabels null for an object without a namespace
     */
    public boolean matches(boolean creation, GroupVersionResource resource,
            @Nullable Map<String, String> namespaceLabels, Map<String, String> labels) {
        AdmissionPlugin.Operation operation = creation
                ? AdmissionPlugin.Operation.CREATE
                : AdmissionPlugin.Operation.UPDATE;
        return rules.stream().anyMatch(rule -> rule.matches(operation, resource, "", "", namespaceLabels != null))
                && (namespaceLabels == null || namespaces.matches(namespaceLabels)) && objects.matches(labels);
    }
}
