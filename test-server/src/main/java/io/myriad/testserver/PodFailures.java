package io.myriad.testserver;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;

/**
 * Makes present and future pods fail by annotating them. A new pod is annotated before the scheduler binds it, so its
 * node never sees it healthy. One that names its node is annotated at its first status update.
 */
final class PodFailures {
    private static final ApiPath PODS = ApiPath.of(Resources.PODS);
    private static final String FAIL = "myriad.io/fail";

    private final List<Rule> rules = new ArrayList<>();

    private record Rule(ApiClient client, String namespace, LabelSelector selector, Map<String, String> annotations) {
        void annotate(ApiObject pod, boolean failing) {
            if (selector.matches(pod.labels()) && annotations.keySet().stream()
                    .anyMatch(key -> pod.annotations().containsKey(key) != failing)) {
                ObjectNode patch = JsonNodeFactory.instance.objectNode();
                ObjectNode values = patch.putObject("metadata").putObject("annotations");
                annotations.forEach((key, value) -> values.put(key, failing ? value : null));
                Installer.unlessDeleted(
                        () -> client.patch(PODS.in(pod.namespace()).named(pod.name()), PatchType.MERGE, patch));
            }
        }

        void annotateAll(boolean failing) {
            client.list(PODS.in(namespace), Selection.METADATA, 0, "").items().forEach(pod -> annotate(pod, failing));
        }
    }

    /** Adds a rule for a constant of the library's {@code PodFailure}. */
    synchronized Undo fail(ApiClient client, String namespace, LabelSelector selector, String failure) {
        Rule rule = new Rule(client, namespace, selector, switch (failure) {
            case "CRASH" -> Map.of("myriad.io/exit-code", "1", "myriad.io/run-seconds", "0");
            case "NEVER_READY" -> Map.of(FAIL, "readiness");
            case "IMAGE_PULL" -> Map.of(FAIL, "image-pull");
            case "OUT_OF_MEMORY" -> Map.of(FAIL, "oom");
            default -> throw new IllegalArgumentException("unknown pod failure " + failure);
        });
        rule.annotateAll(true);
        rules.add(rule);
        return () -> recover(rule);
    }

    private synchronized void recover(Rule rule) {
        rules.remove(rule);
        rule.annotateAll(false);
    }

    void beforeWrite(RequestInfo request) {
        if (request.resource().equals("pods")
                && (request.subresource().equals("binding") || request.subresource().equals("status"))) {
            applyRules(PODS.in(request.namespace()).named(request.name()));
        }
    }

    private synchronized void applyRules(ApiPath pod) {
        for (Rule rule : rules) {
            if (rule.namespace.isEmpty() || rule.namespace.equals(pod.namespace())) {
                rule.annotate(ApiObject.of(rule.client.get(pod)), true);
            }
        }
    }
}
