package io.myriad.hollow.model;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.preflight.PodChecks;

/**
 * The fields of a pod that a simulated kubelet needs to start it, report its status and terminate it.
 *
 * @param spec the spec, shared by pods with equal specs
 * @param tokenVolume the random suffix of the service account token volume's name, or empty
 * @param gateProblem why a readiness gate is not satisfied, or empty
 * @param terminating whether the pod has a deletion timestamp
 * @param graceSeconds the grace period of the deletion
 * @param phase {@code status.phase}, or empty
 * @param address {@code status.podIP}, or empty
 * @param startTimeMillis {@code status.startTime} in epoch milliseconds, or 0
 * @param startedMillis the time since which all regular containers are running according to the status, in epoch
 *         milliseconds; 0 if one is not running
 * @param reported what else the status says about the containers
 * @param scheduled whether the condition PodScheduled is true
 * @param ready whether the condition Ready is true
 * @param requirements what the pod requires of its node; null once a kubelet has admitted it
 * @param ruleAnnotations the annotations from a behavior rule, to be written with the first status; or null
 * @param commands the containers' commands, or null if there is nothing to interpret
 * @param hostNameObstacle why no sandbox can have the pod's host name, or null
 * @param problem why the spec cannot be decoded, or empty
 */
public record PodView(String uid, String namespace, String name, long generation, PodSpec spec, String tokenVolume,
        String gateProblem, boolean terminating, long graceSeconds, String phase, String address, long startTimeMillis,
        long startedMillis, ReportedStatus reported, boolean scheduled, boolean ready,
        @Nullable PodRequirements requirements, @Nullable ObjectNode ruleAnnotations, @Nullable PodCommands commands,
        PodChecks.@Nullable Obstacle hostNameObstacle, String problem) {
    public static boolean isTerminal(String phase) {
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    public boolean hasEnded() {
        return isTerminal(phase);
    }

    /** Returns the pod's name as the kubelet writes it in messages. */
    public String fullName() {
        return name + '_' + namespace + '(' + uid + ')';
    }
}
