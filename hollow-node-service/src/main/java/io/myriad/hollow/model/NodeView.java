package io.myriad.hollow.model;

import java.util.List;
import java.util.Map;

/**
 * What a kubelet knows of its own Node.
 *
 * @param os the operating system, such as {@code linux}
 * @param version the kubelet version that the Node reports, or empty
 * @param allocatable the resources available to pods, including {@code pods} and extended resources: millicores for
 *        {@code cpu}, otherwise whole units
 * @param addresses the node's IP addresses, at most one per family, which host-network pods share
 */
public record NodeView(String name, String os, String version, Map<String, Long> allocatable,
        Map<String, String> labels,
        List<Taint> taints, List<String> addresses, boolean memoryPressure, boolean diskPressure) {
    /** A taint of the node. The value is empty if it has none. */
    public record Taint(String key, String value, String effect) {}
}
