package io.myriad.controller.simulatedstorage;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Chooses the topology of a new volume: the node labels in its node affinity. */
final class VolumeTopology {
    /** Labels of the selected node that are always required. Real nodes cannot mount simulated volumes. */
    private static final List<String> KEYS = List.of("myriad.io/simulated", "topology.kubernetes.io/zone");
    /** The name of a StatefulSet's claim ends with the set's name and the pod's ordinal. */
    private static final Pattern ORDINAL = Pattern.compile("([^-]*)-(\\d{1,9})$");
    /** Maximum number of label combinations considered per topology term. */
    private static final long COMBINATIONS_MAX = 1 << 20;
    private static final String EXPRESSIONS = "matchLabelExpressions";

    private VolumeTopology() {}

    /**
     * Returns the selected node's topology if the class allows it, otherwise one of the allowed combinations.
     *
     * @param allowed the class's {@code allowedTopologies}
     * @param node the selected node's labels, or null
     */
    static Map<String, String> choose(String claimName, JsonNode allowed, @Nullable Map<String, String> node) {
        Map<String, String> chosen = new LinkedHashMap<>();
        if (node != null && (allowed.isEmpty() || allowed.valueStream().anyMatch(term -> matches(term, node)))) {
            Stream<String> named = allowed.valueStream().flatMap(term -> term.path(EXPRESSIONS).valueStream())
                    .map(VolumeTopology::key);
            Stream.concat(KEYS.stream(), named).filter(node::containsKey)
                    .forEach(key -> chosen.put(key, node.getOrDefault(key, "")));
        } else if (!allowed.isEmpty()) {
            long index = spread(claimName) % allowed.valueStream().mapToLong(VolumeTopology::combinations).sum();
            int term = 0;
            while (index >= combinations(allowed.path(term))) {
                index -= combinations(allowed.path(term++));
            }
            for (JsonNode expression : allowed.path(term).path(EXPRESSIONS)) {
                chosen.put(key(expression),
                        expression.path("values").path((int) (index % size(expression))).asString(""));
                index /= size(expression);
            }
        }
        return chosen;
    }

    /**
     * Returns a number for spreading volumes: consecutive for the pods of a StatefulSet, and equal for all claims of
     * one pod.
     */
    private static long spread(String claimName) {
        Matcher member = ORDINAL.matcher(claimName);
        return member.find()
                ? Integer.toUnsignedLong(member.group(1).hashCode()) + Long.parseLong(member.group(2))
                : Integer.toUnsignedLong(claimName.hashCode());
    }

    private static long combinations(JsonNode term) {
        return term.path(EXPRESSIONS).valueStream().mapToLong(VolumeTopology::size).reduce(1,
                (product, size) -> Math.min(product * size, COMBINATIONS_MAX));
    }

    private static boolean matches(JsonNode term, Map<String, String> node) {
        return term.path(EXPRESSIONS).valueStream().allMatch(expression -> expression.path("values").valueStream()
                .anyMatch(value -> value.asString("").equals(node.get(key(expression)))));
    }

    private static String key(JsonNode expression) {
        return expression.path("key").asString("");
    }

    private static int size(JsonNode expression) {
        return Math.max(1, expression.path("values").size());
    }
}
