package io.myriad.model.storage;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A zone or region label of a PersistentVolume.
 *
 * @param key the label key, in its stable or its deprecated beta form
 */
public record ZoneLabel(String key, Set<String> values) {
    private static final String SEPARATOR = "__";
    /** Maps the deprecated beta label keys to the stable ones. */
    private static final Map<String, String> KEYS = Map.of("failure-domain.beta.kubernetes.io/zone",
            "topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region",
            "topology.kubernetes.io/region");

    public ZoneLabel {
        values = Set.copyOf(values);
    }

    static List<ZoneLabel> of(Map<String, String> labels) {
        return labels.entrySet().stream()
                .filter(label -> isZone(label.getKey())).map(label -> new ZoneLabel(label.getKey(),
                        Arrays.stream(label.getValue().split(SEPARATOR)).map(String::strip)
                                .collect(Collectors.toSet())))
                .toList();
    }

    private static boolean isZone(String key) {
        return KEYS.containsKey(key) || KEYS.containsValue(key);
    }

    /** Whether a node is in one of the zones. A node without zone labels matches all. */
    public boolean matches(Map<String, String> nodeLabels) {
        String zone = nodeLabels.getOrDefault(key, nodeLabels.get(KEYS.getOrDefault(key, key)));
        return zone == null ? nodeLabels.keySet().stream().noneMatch(ZoneLabel::isZone) : values.contains(zone);
    }
}
