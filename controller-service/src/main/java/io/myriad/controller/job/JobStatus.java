package io.myriad.controller.job;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.controller.model.Conditions;

/** The mutable status of a Job during a sync. */
final class JobStatus {
    private static final String UNCOUNTED = "uncountedTerminatedPods";

    private final ObjectNode tree;
    /** The UIDs in {@code uncountedTerminatedPods.succeeded}. */
    final Set<String> succeededPods;
    /** The UIDs in {@code uncountedTerminatedPods.failed}. */
    final Set<String> failedPods;

    JobStatus(JsonNode old) {
        tree = old instanceof ObjectNode object ? object.deepCopy() : JsonNodes.FACTORY.objectNode();
        succeededPods = uids(tree.path(UNCOUNTED).path("succeeded"));
        failedPods = uids(tree.path(UNCOUNTED).path("failed"));
    }

    private static Set<String> uids(JsonNode list) {
        Set<String> uids = new LinkedHashSet<>();
        list.forEach(uid -> uids.add(uid.asString("")));
        return uids;
    }

    /** Whether a Job with this status has completed or failed, and so needs no more syncs. */
    static boolean finished(JsonNode status) {
        return Conditions.isTrue(status, "Complete") || Conditions.isTrue(status, "Failed");
    }

    /** Returns the condition of a type if its status is True, otherwise null. */
    @Nullable
    ObjectNode trueCondition(String type) {
        return Conditions.isTrue(tree, type) ? Conditions.find(tree, type) : null;
    }

    /** Sets a condition and returns whether it changed. A missing condition is not added with status False. */
    boolean condition(String type, boolean value, String reason, String message, Instant now) {
        ObjectNode known = Conditions.find(tree, type);
        String text = value ? "True" : "False";
        if (known == null
                ? !value
                : known.path("status").asString("").equals(text)
                        && known.path("reason").asString("").equals(reason)
                        && known.path("message").asString("").equals(message)) {
            return false;
        }
        ObjectNode condition = known == null ? tree.withArray("conditions").addObject().put("type", type) : known;
        condition.put("status", text).put("lastProbeTime", Timestamps.format(now))
                .put("lastTransitionTime", Timestamps.format(now)).put("reason", reason).put("message", message);
        return true;
    }

    int number(String field) {
        return tree.path(field).asInt(0);
    }

    /** Sets a count. Zero is omitted, as in the API server's encoding. */
    void number(String field, int value) {
        if (value == 0) {
            tree.remove(field);
        } else {
            tree.put(field, value);
        }
    }

    /** Sets an optional count, for which zero differs from unset. */
    void optional(String field, int value) {
        tree.put(field, value);
    }

    @Nullable
    Instant time(String field) {
        return tree.hasNonNull(field) ? Timestamps.parse(tree.path(field).asString("")) : null;
    }

    void time(String field, @Nullable Instant time) {
        if (time == null) {
            tree.remove(field);
        } else {
            tree.put(field, Timestamps.format(time));
        }
    }

    Indexes indexes(String field, int completions) {
        return Indexes.parse(tree.path(field).asString(""), completions);
    }

    void indexes(String field, @Nullable Indexes indexes) {
        if (indexes == null) {
            tree.remove(field);
        } else {
            tree.put(field, indexes.toString());
        }
    }

    /** Moves uncounted pods whose finalizer is gone into the counters. No later sync will count them again. */
    void settle(Predicate<String> tracked) {
        int succeeded = succeededPods.size();
        int failed = failedPods.size();
        succeededPods.removeIf(uid -> !tracked.test(uid));
        failedPods.removeIf(uid -> !tracked.test(uid));
        number("succeeded", number("succeeded") + succeeded - succeededPods.size());
        number("failed", number("failed") + failed - failedPods.size());
    }

    boolean settled() {
        return succeededPods.isEmpty() && failedPods.isEmpty();
    }

    /** Returns the status in API format. */
    ObjectNode tree() {
        ObjectNode uncounted = tree.putObject(UNCOUNTED);
        write(uncounted, "succeeded", succeededPods);
        write(uncounted, "failed", failedPods);
        return tree;
    }

    private static void write(ObjectNode uncounted, String field, Set<String> uids) {
        if (!uids.isEmpty()) {
            ArrayNode list = uncounted.putArray(field);
            uids.forEach(list::add);
        }
    }
}
