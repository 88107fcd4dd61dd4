package io.myriad.apiserver.kind.strategy;

import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.value.Quantity;

/** Sets missing fields. Null counts as missing, as it does for upstream's decoder. */
public final class Defaults {
    private Defaults() {}

    public static void text(ObjectNode object, String field, String value) {
        JsonNode present = object.path(field);
        if (absent(object, field) || present.isString() && present.stringValue().isEmpty()) {
            object.put(field, value);
        }
    }

    /** Defaults a string that is a pointer upstream: only if it is absent, not if it is empty. */
    public static void optionalText(ObjectNode object, String field, String value) {
        if (absent(object, field)) {
            object.put(field, value);
        }
    }

    public static void number(ObjectNode object, String field, long value) {
        if (absent(object, field)) {
            object.put(field, value);
        }
    }

    /** Defaults a number that is not a pointer upstream: if it is absent or zero. */
    public static void positive(ObjectNode object, String field, long value) {
        if (absent(object, field) || object.path(field).longValue(1) == 0) {
            object.put(field, value);
        }
    }

    public static void flag(ObjectNode object, String field, boolean value) {
        if (absent(object, field)) {
            object.put(field, value);
        }
    }

    /** Returns the object in a field, creating it if it is absent. */
    public static ObjectNode object(ObjectNode object, String field) {
        return object.path(field) instanceof ObjectNode found ? found : object.putObject(field);
    }

    /**
     * Rounds the quantities in these resource lists up to milli precision, as upstream does for every core
     * ResourceList.
     */
    public static void amounts(JsonNode object, String... lists) {
        for (String list : lists) {
            if (object.path(list) instanceof ObjectNode amounts) {
                amounts.properties().forEach(Defaults::round);
            }
        }
    }

    private static void round(Map.Entry<String, JsonNode> amount) {
        String text = amount.getValue().asString("");
        if (text.endsWith("u") || text.endsWith("n") || text.contains("e-")) {
            Quantity quantity = Quantity.parse(text);
            amount.setValue(StringNode.valueOf(Quantity.ofMilli(quantity.milliValue(), quantity.format()).canonical()));
        }
    }

    public static boolean absent(JsonNode object, String field) {
        return !object.hasNonNull(field);
    }

    /** Restores the metadata that a status update may not change from the old object. */
    public static void keepMetadata(ObjectNode object, JsonNode old) {
        ObjectNode metadata = object(object, "metadata");
        for (String field : new String[]{"annotations", "labels", "finalizers", "ownerReferences", "generation",
                "deletionTimestamp"}) {
            keep(metadata, old.path("metadata"), field);
        }
    }

    /** Copies {@code field} from {@code old}, or removes it if it is absent there. */
    public static void keep(ObjectNode object, JsonNode old, String field) {
        JsonNode before = old.get(field);
        if (before == null) {
            object.remove(field);
        } else {
            object.set(field, before);
        }
    }
}
