package io.myriad.controller.model;

import java.time.Instant;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Timestamps;

/** Reads and changes the {@code conditions} of a status. */
public final class Conditions {
    private Conditions() {}

    /** Returns the condition of a type, or null. */
    public static @Nullable ObjectNode find(JsonNode status, String type) {
        for (JsonNode condition : status.path("conditions")) {
            if (condition instanceof ObjectNode found && found.path("type").asString("").equals(type)) {
                return found;
            }
        }
        return null;
    }

    /** Whether the condition of a type exists and has status True. */
    public static boolean isTrue(JsonNode status, String type) {
        ObjectNode condition = find(status, type);
        return condition != null && condition.path("status").asString("").equals("True");
    }

    /** Removes the condition of a type. Returns whether there was one. */
    public static boolean remove(ObjectNode status, String type) {
        if (!(status.path("conditions") instanceof ArrayNode conditions)) {
            return false;
        }
        for (int i = 0; i < conditions.size(); i++) {
            if (conditions.get(i).path("type").asString("").equals(type)) {
                conditions.remove(i);
                if (conditions.isEmpty()) {
                    status.remove("conditions");
                }
                return true;
            }
        }
        return false;
    }

    /**
     * Updates a condition in place, or adds it. The transition time changes only with the status.
     *
     * @return the condition
     */
    public static ObjectNode set(ObjectNode status, String type, boolean holds, String reason, String message,
            Instant now) {
        ObjectNode known = find(status, type);
        ObjectNode condition = known != null ? known : status.withArray("conditions").addObject().put("type", type);
        String value = holds ? "True" : "False";
        if (!condition.path("status").asString("").equals(value)) {
            condition.put("status", value).put("lastTransitionTime", Timestamps.format(now));
        }
        return condition.put("reason", reason).put("message", message);
    }

    /** Appends a condition, removing any existing one of the same type. */
    public static void put(ObjectNode status, ObjectNode condition) {
        remove(status, condition.path("type").asString(""));
        status.withArray("conditions").add(condition);
    }
}
