package io.myriad.hollow.core;

import java.util.List;
import java.util.Map;

/**
 * What a kubelet knows of its own Node.
 *
 * @param os the operating system, such as {@code linux}
 * @param allocatable the resources available to pods, including {@code pods} and extended resources: millicores for
 *        {@code cpu}, otherwise whole units
 * @param addresses the node's IP addresses, at most one per family, which host-network pods share
 */
record NodeView(String name, String os, Map<String, Long> allocatable, Map<String, String> labels, List<Taint> taints,
        List<String> addresses) {
    /** A taint of the node. The value is empty if it has none. */
    record Taint(String key, String value, String effect) {}

    static NodeView of(NodeProfile profile, String name, List<String> addresses) {
        return new NodeView(name, "linux",
                Map.of("cpu", profile.milliCpu(), "memory", profile.memoryBytes(), "pods", (long) profile.pods(),
                        "ephemeral-storage", 100L << 30),
                Map.of("kubernetes.io/arch", "amd64", "kubernetes.io/os", "linux", "kubernetes.io/hostname", name,
                        "beta.kubernetes.io/arch", "amd64", "beta.kubernetes.io/os", "linux",
                        "node.kubernetes.io/instance-type", "hollow", "myriad.io/simulated", "true"),
                List.of(), addresses);
    }
}
