package io.myriad.hollow.core;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields of a pod that a simulated kubelet needs to start it, report its status and terminate it.
 *
 * @param spec the spec, shared by pods with equal specs
 * @param tokenVolume the random suffix of the service account token volume's name, or empty
 * @param gateProblem why a readiness gate is not satisfied, or empty
 * @param terminating whether the pod has a deletion timestamp
 * @param graceSeconds the termination grace period
 * @param phase {@code status.phase}, or empty
 * @param address {@code status.podIP}, or empty
 * @param startTimeMillis {@code status.startTime} in epoch milliseconds, or 0
 * @param startedMillis the time since which all containers are running according to the status, in epoch milliseconds;
 *         0 if one is not running
 * @param restartCount the containers' restart count
 * @param scheduled whether the condition PodScheduled is true
 * @param ready whether the condition Ready is true
 * @param ruleAnnotations the annotations from a behavior rule, to be written with the first status; or null
 * @param commands the containers' commands if they may terminate, otherwise null
 * @param problem why the spec cannot be decoded, or empty
 */
public record PodView(String uid, String namespace, String name, long generation, PodSpec spec, String tokenVolume,
        String gateProblem, boolean terminating, long graceSeconds, String phase, String address, long startTimeMillis,
        long startedMillis, int restartCount, boolean scheduled, boolean ready,
        @Nullable ObjectNode ruleAnnotations,
        @Nullable PodCommands commands, String problem) {
    @SuppressWarnings("ReferenceEquality") // the identity check only avoids a copy
    PodView with(PodSpec other) {
        return other == spec
                ? this
                : new PodView(uid, namespace, name, generation, other, tokenVolume, gateProblem, terminating,
                        graceSeconds, phase, address, startTimeMillis, startedMillis, restartCount, scheduled, ready,
                        ruleAnnotations, commands, problem);
    }
    boolean hasEnded() {
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    boolean runs() {
        return phase.equals("Running") && startedMillis > 0 && !address.isEmpty();
    }
}
