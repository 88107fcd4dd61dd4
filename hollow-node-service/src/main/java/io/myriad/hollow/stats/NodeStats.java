package io.myriad.hollow.stats;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/**
 * The state of a node and its pods at one scrape.
 *
 * @param node the Node object
 * @param started when the node's counters start
 * @param pods the pods that are bound to the node
 */
record NodeStats(JsonNode node, Instant now, Instant started, Usage usage, List<Pod> pods, Starts starts) {
    /**
     * The resource usage of a node, pod or container.
     *
     * @param cpuSeconds the cumulative CPU time
     */
    record Usage(double cpuSeconds, double cores, double memoryBytes) {}

    /**
     * The cumulative effect of a container's CPU limit.
     *
     * @param limitedSeconds how long the container has run with a limit
     * @param throttledSeconds how long it has asked for more than its limit
     * @param deniedCpuSeconds the CPU time that it asked for and did not get
     */
    record Throttling(double limitedSeconds, double throttledSeconds, double deniedCpuSeconds) {}

    /**
     * A container's requests and limits; 0 for those that it does not have.
     */
    record Resources(double requestedCores, double limitCores, double limitBytes) {}

    /**
     * A running container.
     *
     * @param id the runtime's ID of this run, without a scheme
     */
    record Container(String name, String image, String id, Instant started, Usage usage, Throttling throttling,
            Resources resources) {}

    /** The names of a pod, and its QoS class. */
    record PodName(String namespace, String name, String uid, String qosClass) {}

    /**
     * A pod on the node.
     *
     * @param active whether its phase is not terminal
     * @param containers its running containers
     * @param exited the number of its containers that have exited and were not restarted yet
     */
    record Pod(PodName name, Instant started, boolean active, Usage usage, List<Container> containers, int exited) {}

    /**
     * The pods and containers that have started on the node.
     *
     * @param containers the number of starts by container type
     * @param fromAdmission the seconds from a pod's admission until all its containers have started
     * @param fromCreation the same from the pod's creation
     */
    record Starts(long pods, Map<String, Long> containers, Histogram fromAdmission, Histogram fromCreation) {}

    String name() {
        return node.path("metadata").path("name").asString("");
    }

    /** Returns the pods that have a running container. */
    List<Pod> runningPods() {
        return pods.stream().filter(pod -> !pod.containers.isEmpty()).toList();
    }

    /** Returns a node's capacity in cores or bytes, or 0 if it reports none. */
    static double capacity(JsonNode node, String resource) {
        return amount(node.path("status").path("capacity").path(resource));
    }

    /** Returns the value of a quantity, or 0 for a missing one. */
    static double amount(JsonNode quantity) {
        return amount(Quantity.parse(quantity.asString("0")));
    }

    static double amount(Quantity quantity) {
        return Math.max(0, quantity.amount().doubleValue());
    }
}
