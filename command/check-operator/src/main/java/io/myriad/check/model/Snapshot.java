package io.myriad.check.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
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
 * @param contents the fields outside metadata and status, by the objects' real names, with their UIDs and addresses
 */
public record Snapshot(SortedMap<ObjectKey, SortedMap<String, String>> objects, Set<ObjectKey> added,
        SortedMap<ObjectKey, SortedMap<String, String>> contents) {
    /** The start of a value of a Secret, which a hash follows. */
    static final String HASHED = "\0";
    private static final String DELETED_AT = "metadata.deletionTimestamp";
    private static final Pattern VARYING_FIELD = Pattern.compile(
            """
                    metadata\\.(uid|name|creationTimestamp|deletionGracePeriodSeconds)\
                    |metadata\\.annotations\\.(deployment|pv|volume|volume\\.beta|deprecated\\.daemonset)\\.(kubernetes\\.io|template).*\
                    |spec\\.(nodeName|volumeName|healthCheckNodePort|ports\\[.*]\\.nodePort)\
                    |.*\\.conditions\\[[^]]*]\\.(reason|message)|status\\.(reason|message)|.*\\.observed\\w*Generation\
                    |.*kube-api-access-.*|.*\\.resourceVersion""");
    private static final Pattern TIME = Pattern
            .compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d([.,]\\d+)?(Z|[-+]\\d\\d:?\\d\\d)?");
    private static final Pattern UID_OR_ADDRESS = Pattern
            .compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\b(10|100)(\\.\\d{1,3}){3}\\b");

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
        SortedMap<ObjectKey, SortedMap<String, String>> contents = new TreeMap<>();
        for (Item item : items) {
            SortedMap<String, String> fields = fields(item);
            // A pod in its grace period disappears without the operator's help.
            if (item.key.groupResource().equals("pods") && fields.containsKey(DELETED_AT)
                    && finalizers(fields).isEmpty()) {
                continue;
            }
            SortedMap<String, String> content = new TreeMap<>(fields);
            content.keySet().removeIf(path -> path.startsWith("metadata.") || path.startsWith("status."));
            contents.put(item.key, content);
            fields.replaceAll((_, value) -> UID_OR_ADDRESS.matcher(value).replaceAll("*"));
            String prefix = item.object.path("metadata").path("generateName").stringValue("");
            // The pods of a StatefulSet have a prefix too, but their names end with an ordinal.
            if (prefix.isEmpty() || item.key.name().length() < Math.min(prefix.length(), 58) + 5) {
                objects.put(item.key, fields);
            } else {
                generated.computeIfAbsent(item.key.named(prefix), _ -> new ArrayList<>()).add(fields);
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
        return new Snapshot(objects, added, contents);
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
                ? HASHED + value.hashCode()
                : TIME.matcher(value).replaceAll("*"));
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
        return fieldsOf(key).containsKey(DELETED_AT) ? finalizers(key) : List.of();
    }

    public List<String> finalizers(ObjectKey key) {
        return finalizers(fieldsOf(key));
    }

    private static List<String> finalizers(SortedMap<String, String> fields) {
        return List.copyOf(fields.subMap("metadata.finalizers[", "metadata.finalizers\\").values());
    }

    /** Returns the kind and the name of each owner. */
    public List<String> owners(ObjectKey key) {
        SortedMap<String, String> fields = fieldsOf(key);
        return fields.keySet().stream().filter(path -> path.matches("metadata\\.ownerReferences\\[.*]\\.kind"))
                .map(path -> fields.get(path) + " " + fields.get(path.replaceFirst("kind$", "name"))).toList();
    }

    /** Returns no fields for an absent object. */
    public SortedMap<String, String> fieldsOf(ObjectKey key) {
        return objects.getOrDefault(key, Collections.emptySortedMap());
    }

    /** Returns the number of objects in a collection, or with the prefix of a generated name. */
    public long count(ObjectKey group) {
        return objects.keySet().stream().filter(key -> key.named("").equals(group) || key.unnumbered().equals(group))
                .count();
    }
}
