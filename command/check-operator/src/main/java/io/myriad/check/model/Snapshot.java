package io.myriad.check.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The samples and the objects that the operator manages, without what varies between runs by design: times, UIDs,
 * addresses, generated names, and the status of built-in kinds.
 *
 * @param objects the fields of each object. A generated name is replaced by its prefix, {@code *} and a number
 * @param added the objects that were not in the cluster before the run
 */
public record Snapshot(SortedMap<ObjectKey, SortedMap<String, String>> objects, Set<ObjectKey> added) {
    private static final String DELETED_AT = "metadata.deletionTimestamp";
    private static final Pattern VARYING_FIELD = Pattern.compile(
            """
                    metadata\\.(uid|name|creationTimestamp|deletionGracePeriodSeconds)\
                    |metadata\\.annotations\\.(deployment|pv|volume|volume\\.beta|deprecated\\.daemonset)\\.(kubernetes\\.io|template).*\
                    |spec\\.(nodeName|volumeName|healthCheckNodePort|ports\\[.*]\\.nodePort)\
                    |.*\\.conditions\\[[^]]*]\\.(reason|message)|status\\.(reason|message)|.*\\.observed\\w*Generation\
                    |.*kube-api-access-.*|.*\\.resourceVersion""");
    private static final Pattern VARYING_TEXT = Pattern.compile("""
            \\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d([.,]\\d+)?(Z|[-+]\\d\\d:?\\d\\d)?\
            |\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\b(10|100)(\\.\\d{1,3}){3}\\b""");

    /**
     * An object as it was read.
     *
     * @param custom whether its kind comes from a CustomResourceDefinition
     * @param installed whether it was in the cluster before the run
     */
    public record Item(ObjectKey key, ObjectNode object, boolean custom, boolean installed) {}

    public static Snapshot of(List<Item> items) {
        SortedMap<ObjectKey, SortedMap<String, String>> objects = new TreeMap<>();
        Map<ObjectKey, List<SortedMap<String, String>>> generated = new HashMap<>();
        for (Item item : items) {
            String prefix = item.object.path("metadata").path("generateName").stringValue("");
            // The pods of a StatefulSet have a prefix too, but their names end with an ordinal.
            if (prefix.isEmpty() || item.key.name().length() < Math.min(prefix.length(), 58) + 5) {
                objects.put(item.key, fields(item));
            } else {
                generated.computeIfAbsent(item.key.named(prefix), _ -> new ArrayList<>()).add(fields(item));
            }
        }
        generated.forEach((prefix, group) -> {
            group.sort(Comparator.comparing(Object::toString));
            for (int i = 0; i < group.size(); i++) {
                objects.put(prefix.named(prefix.name() + "*" + (i + 1)), group.get(i));
            }
        });
        Set<ObjectKey> added = new TreeSet<>(objects.keySet());
        items.stream().filter(Item::installed).map(Item::key).forEach(added::remove);
        return new Snapshot(objects, added);
    }

    private static SortedMap<String, String> fields(Item item) {
        ObjectNode object = item.object.deepCopy();
        if (!item.custom) {
            object.remove("status");
        }
        canonicalize(object);
        SortedMap<String, String> fields = Fields.of(object);
        fields.keySet().removeIf(VARYING_FIELD.asMatchPredicate());
        boolean secret = item.key.groupResource().equals("secrets");
        fields.replaceAll((path, value) -> secret && (path.startsWith("data.") || path.contains("last-applied"))
                ? "(value with hash " + HexFormat.of().toHexDigits(value.hashCode()) + ")"
                : VARYING_TEXT.matcher(value).replaceAll("*"));
        return fields;
    }

    /** Sorts lists of strings, whose order often follows that of a map, and removes conditions that do not hold. */
    private static void canonicalize(JsonNode node) {
        if (node.path("conditions") instanceof ArrayNode conditions) {
            conditions.removeIf(condition -> condition.path("status").stringValue("").equals("False"));
        }
        if (node instanceof ArrayNode list && list.valueStream().allMatch(JsonNode::isString)) {
            List<JsonNode> sorted = list.valueStream().sorted(Comparator.comparing(JsonNode::toString)).toList();
            list.removeAll().addAll(sorted);
        }
        node.forEach(Snapshot::canonicalize);
    }

    /** Returns the finalizers that keep an object from being deleted; none if its deletion was not requested. */
    public List<String> blockingFinalizers(ObjectKey key) {
        SortedMap<String, String> fields = objects.get(key);
        return fields == null || !fields.containsKey(DELETED_AT)
                ? List.of()
                : List.copyOf(fields.subMap("metadata.finalizers[", "metadata.finalizers\\").values());
    }
}
