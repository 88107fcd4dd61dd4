package io.myriad.apiserver.admission.plugin;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Names;
import io.myriad.apiserver.admission.AdmissionPlugin.Attributes;
import io.myriad.apiserver.config.ConfigNode;

/**
 * A {@code PodSecurityConfiguration}.
 *
 * @param defaults the policy for namespaces without labels
 * @param usernames the exempt users
 * @param namespaces the exempt namespaces
 * @param runtimeClasses the exempt runtime classes
 */
record PodSecuritySettings(PodSecurityPolicy defaults, Set<String> usernames, Set<String> namespaces,
        Set<String> runtimeClasses) {
    static final PodSecuritySettings NONE = new PodSecuritySettings(PodSecurityPolicy.PRIVILEGED, Set.of(),
            Set.of(), Set.of());

    private static final List<String> TYPES = Stream.of("v1", "v1beta1", "v1alpha1")
            .map(version -> "pod-security.admission.config.k8s.io/" + version + " PodSecurityConfiguration").toList();
    private static final List<String> DEFAULTS = List.of("enforce", "enforce-version", "audit", "audit-version", "warn",
            "warn-version");

    static PodSecuritySettings of(ConfigNode document) {
        ConfigNode.Fields root = document.document(TYPES, "defaults", "exemptions");
        ConfigNode.Fields defaults = root.at("defaults").fields(DEFAULTS.toArray(String[]::new));
        ObjectNode labels = JsonNodes.FACTORY.objectNode();
        for (String name : DEFAULTS) {
            ConfigNode value = defaults.at(name);
            if (!value.text().isEmpty()) {
                labels.put(PodSecurityPolicy.PREFIX + name, value.text());
                value.requireNone(PodSecurityPolicy.problems(labels).stream().map(FieldError::detail).toList());
            }
        }
        ConfigNode.Fields exempt = root.at("exemptions").fields("usernames", "namespaces", "runtimeClasses");
        return new PodSecuritySettings(PodSecurityPolicy.defaults(labels),
                names(exempt.at("usernames"), name -> List.of()), names(exempt.at("namespaces"), Names::dns1123Label),
                names(exempt.at("runtimeClasses"), Names::dns1123Subdomain));
    }

    private static Set<String> names(ConfigNode list, Function<String, List<String>> problems) {
        Set<String> names = new HashSet<>();
        list.items().forEach(name -> name.requireNone(problems.apply(name.uniqueText(names))));
        return Set.copyOf(names);
    }

    /** Returns the policy of a namespace with these labels. */
    PodSecurityPolicy policy(JsonNode labels) {
        return PodSecurityPolicy.of(labels, defaults);
    }

    /** Returns the reason if the request's namespace or user is exempt, otherwise null. */
    @Nullable
    String exemption(Attributes write) {
        if (namespaces.contains(write.namespace())) {
            return "namespace";
        }
        return usernames.contains(write.user().name()) ? "user" : null;
    }

    /** Whether the pod's runtime class is exempt. */
    boolean exempts(JsonNode podSpec) {
        return runtimeClasses.contains(podSpec.path("runtimeClassName").asString(""));
    }
}
