package io.myriad.hollow.core;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A pod as a simulated kubelet sees it: what it must know to start, report and end it.
 *
 * @param spec what it wants, shared by pods that want the same
 * @param tokenVolume the random end of the name of the volume with its service account's token, or empty
 * @param gateProblem why a readiness gate holds the pod back, or empty
 * @param terminating whether it is being deleted
 * @param graceSeconds how long it may take to end
 * @param phase its status' phase, empty when it has none
 * @param address the address its status has, or empty
 * @param acceptedMillis when a kubelet took it, by its status, since the epoch; 0 when none has
 * @param startedMillis since when all its containers run, by its status, since the epoch; 0 when one does not
 * @param restartCount how often they were started again
 * @param scheduled whether its status says that it was scheduled
 * @param ready whether its status says that it is ready
 * @param ruled the annotations that a rule gives it, to be written with its first status; or null
 * @param commands those of its containers, if they may end; or null
 * @param problem why its spec cannot be read, or empty
 */
public record PodView(String uid, String namespace, String name, long generation, PodSpec spec, String tokenVolume,
        String gateProblem, boolean terminating, long graceSeconds, String phase, String address, long acceptedMillis,
        long startedMillis, int restartCount, boolean scheduled, boolean ready,
        @Nullable ObjectNode ruled,
        @Nullable PodCommands commands, String problem) {
    @SuppressWarnings("ReferenceEquality") // only saves a copy
    PodView with(PodSpec other) {
        return other == spec
                ? this
                : new PodView(uid, namespace, name, generation, other, tokenVolume, gateProblem, terminating,
                        graceSeconds, phase, address, acceptedMillis, startedMillis, restartCount, scheduled, ready,
                        ruled, commands, problem);
    }
    boolean hasEnded() {
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    boolean runs() {
        return phase.equals("Running") && startedMillis > 0 && !address.isEmpty();
    }
}
