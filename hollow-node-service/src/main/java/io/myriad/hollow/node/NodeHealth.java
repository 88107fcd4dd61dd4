package io.myriad.hollow.node;

import java.util.List;

/** The states that a kubelet reports through the conditions of its Node. */
enum NodeHealth {
    HEALTHY(""),
    /** The node is new and not ready yet. */
    STARTING("container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady "
            + "message:Network plugin returns error: cni plugin not initialized"),
    NOT_READY("container runtime is down"),
    MEMORY_PRESSURE(""),
    DISK_PRESSURE("");

    static final String READY = "Ready";

    /**
     * A condition of a Node.
     *
     * @param event the reason of the event that is recorded when the condition changes to this status
     */
    record Condition(String type, String status, String reason, String message, String event) {
        private static Condition pressure(String type, String status, String suffix, String message) {
            return new Condition(type, status, "Kubelet" + suffix, message, "Node" + suffix);
        }
    }

    private static final Condition ENOUGH_MEMORY = Condition.pressure("MemoryPressure", "False", "HasSufficientMemory",
            "kubelet has sufficient memory available");
    private static final Condition LOW_MEMORY = Condition.pressure("MemoryPressure", "True", "HasInsufficientMemory",
            "kubelet has insufficient memory available");
    private static final Condition ENOUGH_DISK = Condition.pressure("DiskPressure", "False", "HasNoDiskPressure",
            "kubelet has no disk pressure");
    private static final Condition LOW_DISK = Condition.pressure("DiskPressure", "True", "HasDiskPressure",
            "kubelet has disk pressure");
    private static final Condition ENOUGH_PIDS = Condition.pressure("PIDPressure", "False", "HasSufficientPID",
            "kubelet has sufficient PID available");
    private static final Condition IS_READY = new Condition(READY, "True", "KubeletReady",
            "kubelet is posting ready status", "NodeReady");

    /** Why the node is not ready, or empty. */
    private final String problem;

    NodeHealth(String problem) {
        this.problem = problem;
    }

    boolean isReady() { return problem.isEmpty(); }

    /** Returns the conditions in the order in which a kubelet lists them. */
    List<Condition> conditions() {
        return List.of(this == MEMORY_PRESSURE ? LOW_MEMORY : ENOUGH_MEMORY,
                this == DISK_PRESSURE ? LOW_DISK : ENOUGH_DISK, ENOUGH_PIDS,
                isReady() ? IS_READY : new Condition(READY, "False", "KubeletNotReady", problem, "NodeNotReady"));
    }
}
