package io.myriad.hollow.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

import io.myriad.model.simulation.SimulatedNodes;

/**
 * The fields of a Node that its simulation depends on. Parts that are equal among nodes are shared.
 *
 * @param version its resource version
 * @param marked whether it asks to be simulated
 * @param heartbeatMillis the last heartbeat of its Ready condition, or 0
 */
public record NodeState(String name, String uid, long version, long createdMillis, boolean marked,
        Map<String, String> labels, List<NodeView.Taint> taints, Annotations annotations, NodeAddresses addresses,
        NodeResources resources, Reported reported, long heartbeatMillis) {
    /** The annotation with the time that a node needs to become ready after its creation. */
    public static final String START_SECONDS = SimulatedNodes.START_SECONDS;
    public static final String OS_LABEL = "kubernetes.io/os";
    public static final String ARCH_LABEL = "kubernetes.io/arch";

    /** The values of the annotations that control the simulation; empty if they are absent. */
    public record Annotations(String fail, String rebootSeconds, String startSeconds) {}

    /** The origin of a Node's kubelet version. */
    public enum VersionOrigin {
        /** A simulator has registered the Node, with its own version unless the pool sets one. */
        REGISTRATION,
        /** A simulator has filled in its own version. */
        COMPLETION,
        /** A user or a copied cluster has set it. */
        OTHER
    }

    /**
     * The parts of the status that a kubelet writes, other than addresses and resources.
     *
     * @param conditions the status of each condition, by type
     * @param simulated whether a simulator has written the status
     * @param info the names of the fields of {@code nodeInfo} that have a value
     * @param versionOrigin who has set the kubelet version
     * @param pending whether the phase is Pending, with which some autoscalers create Nodes
     */
    public record Reported(Map<String, String> conditions, boolean simulated, int kubeletPort, Set<String> info,
            String os,
            String architecture, String version, VersionOrigin versionOrigin, List<String> features, boolean pending) {}

    public String os() {
        return labels.getOrDefault(OS_LABEL, reported.os.isEmpty() ? "linux" : reported.os);
    }

    public String architecture() {
        return labels.getOrDefault(ARCH_LABEL, reported.architecture.isEmpty() ? "amd64" : reported.architecture);
    }

    /** Returns the status of a condition, or empty if the Node does not have it. */
    public String condition(String type) {
        return reported.conditions.getOrDefault(type, "");
    }
}
