package io.myriad.apiserver.admission.placement;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Names;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.Pods;
import io.myriad.apiserver.config.ConfigNode;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Adds the node selector of a pod's namespace, and rejects selectors that conflict with it or exceed the namespace's
 * whitelist. Disabled by default.
 */
public final class PodNodeSelector implements AdmissionPlugin {
    private static final String ANNOTATION = "scheduler.alpha.kubernetes.io/node-selector";
    private static final String CLUSTER_DEFAULT = "clusterDefaultNodeSelector";

    /** The whitelists by namespace, and the selector of namespaces without the annotation. */
    public record Settings(Map<String, Map<String, String>> selectors) {
        public static final Settings NONE = new Settings(Map.of());

        public static Settings of(ConfigNode document) {
            ConfigNode node = document.fields("podNodeSelectorPluginConfig").at("podNodeSelectorPluginConfig");
            Map<String, Map<String, String>> selectors = new HashMap<>();
            node.textsByKey().forEach((key, text) -> selectors.put(key,
                    parse(text).orElseThrow(() -> node.invalid(key + " must be a list of labels, such as a=b,c=d"))));
            return new Settings(Map.copyOf(selectors));
        }

        private Map<String, String> selector(String key) {
            return selectors.getOrDefault(key, Map.of());
        }
    }

    private final ObjectLookup lookup;
    private final Settings settings;

    public PodNodeSelector(ObjectLookup lookup, Settings settings) {
        this.lookup = lookup;
        this.settings = settings;
    }

    @Override
    public String name() {
        return "PodNodeSelector";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode pod = Pods.created(attributes);
        if (pod != null) {
            ofNamespace(attributes)
                    .forEach((key, value) -> pod.withObjectProperty("spec").withObjectProperty("nodeSelector")
                            .putIfAbsent(key, JsonNodes.FACTORY.stringNode(value)));
            validate(attributes);
        }
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode pod = Pods.created(attributes);
        if (pod == null) {
            return;
        }
        Map<String, String> selector = new HashMap<>();
        pod.path("spec").path("nodeSelector").forEachEntry((key, value) -> selector.put(key, value.stringValue("")));
        ofNamespace(attributes).forEach((key, value) -> {
            if (!selector.getOrDefault(key, value).equals(value)) {
                throw forbidden(pod, "pod node label selector conflicts with its namespace node label selector");
            }
        });
        Map<String, String> whitelist = settings.selector(attributes.namespace());
        if (!whitelist.isEmpty() && !LabelSelector.includes(whitelist, selector)) {
            throw forbidden(pod, "pod node label selector labels conflict with its namespace whitelist");
        }
    }

    private static StatusException forbidden(ObjectNode pod, String reason) {
        return new StatusException(Status.forbidden("pods", pod.path("metadata").path("name").stringValue(""), reason));
    }

    private Map<String, String> ofNamespace(Attributes attributes) {
        return NamespaceAnnotations.get(lookup, attributes, ANNOTATION)
                .map(text -> parse(text)
                        .orElseThrow(() -> NamespaceAnnotations.error("annotation " + ANNOTATION + " of namespace "
                                + attributes.namespace() + " is not a list of labels, such as a=b,c=d")))
                .orElse(settings.selector(CLUSTER_DEFAULT));
    }

    /** Parses {@code a=b,c=d}; empty if the text is invalid. */
    private static Optional<Map<String, String>> parse(String text) {
        Map<String, String> labels = new TreeMap<>();
        for (String label : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            String[] parts = label.split("=", -1);
            if (parts.length != 2 || !Names.qualifiedName(parts[0].strip()).isEmpty()
                    || !Names.labelValue(parts[1].strip()).isEmpty()) {
                return Optional.empty();
            }
            labels.put(parts[0].strip(), parts[1].strip());
        }
        return Optional.of(labels);
    }
}
