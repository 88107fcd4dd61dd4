package io.myriad.controller.deployment;

import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The annotations that a Deployment sets on its ReplicaSets. Names and semantics match upstream, since kubectl reads
 * them.
 */
final class Annotations {
    static final String REVISION = "deployment.kubernetes.io/revision";
    static final String REVISION_HISTORY = "deployment.kubernetes.io/revision-history";
    static final String DESIRED_REPLICAS = "deployment.kubernetes.io/desired-replicas";
    static final String MAX_REPLICAS = "deployment.kubernetes.io/max-replicas";
    /** Legacy annotation that requests a rollback to a revision; 0 means the previous one. */
    static final String ROLLBACK_TO = "deprecated.deployment.rollback.to";
    private static final int HISTORY_CHARS_MAX = 2000;

    /** Annotations that are not copied from a Deployment to its ReplicaSets. */
    private static final Set<String> OWN = Set.of("kubectl.kubernetes.io/last-applied-configuration", REVISION,
            REVISION_HISTORY, DESIRED_REPLICAS, MAX_REPLICAS, ROLLBACK_TO);

    private Annotations() {}

    /** Copies the Deployment's annotations and makes the ReplicaSet the newest revision. */
    static void update(Map<String, String> replicaSet, Map<String, String> deployment, long newRevision) {
        deployment.forEach((key, value) -> {
            if (!OWN.contains(key)) {
                replicaSet.put(key, value);
            }
        });
        String old = replicaSet.get(REVISION);
        long oldRevision = number(old);
        if (old != null && !old.isEmpty() && oldRevision == 0 && !old.equals("0")) {
            return; // leave a malformed revision unchanged
        }
        if (oldRevision < newRevision) {
            replicaSet.put(REVISION, Long.toString(newRevision));
            if (old != null) {
                remember(replicaSet, old);
            }
        }
    }

    /**
     * Appends a previous revision number to the revision history annotation, dropping the oldest entries if it gets too
     * long.
     */
    private static void remember(Map<String, String> replicaSet, String old) {
        String history = replicaSet.getOrDefault(REVISION_HISTORY, "");
        String longer = history.isEmpty() ? old : history + "," + old;
        while (longer.length() > HISTORY_CHARS_MAX && longer.indexOf(',') >= 0) {
            longer = longer.substring(longer.indexOf(',') + 1);
        }
        replicaSet.put(REVISION_HISTORY, longer);
    }

    /** Whether an annotation is exempt from being copied from the Deployment to its ReplicaSets. */
    static boolean isOwn(String name) {
        return OWN.contains(name);
    }

    static void setReplicas(Map<String, String> replicaSet, int desired, int max) {
        replicaSet.put(DESIRED_REPLICAS, Integer.toString(desired));
        replicaSet.put(MAX_REPLICAS, Integer.toString(max));
    }

    /** Parses a non-negative number. Returns 0 if it is missing or invalid. */
    static long number(@Nullable String text) {
        if (text == null || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return 0;
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
