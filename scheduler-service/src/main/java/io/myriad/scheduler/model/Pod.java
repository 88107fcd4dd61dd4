package io.myriad.scheduler.model;

import org.jspecify.annotations.Nullable;

/**
 * The scheduler's view of a pod that is not in a terminal phase.
 *
 * @param template its scheduling requirements, shared with equivalent pods
 * @param priority its priority; higher ones are scheduled first and may preempt lower ones
 * @param node the node that it is assigned to, or empty
 * @param terminating whether it is being deleted
 * @param preempted whether it is terminating because of preemption
 * @param startMillis its start time in epoch milliseconds, or 0 if it has not started
 * @param pending the fields needed only while it is unscheduled; null afterwards
 */
public record Pod(String uid, String name, PodTemplate template, int priority, String node, boolean terminating,
        boolean preempted, long startMillis, @Nullable Pending pending) {
    /**
     * The fields of an unscheduled pod.
     *
     * @param schedulerName its {@code spec.schedulerName}
     * @param gated whether scheduling gates or missing ResourceClaims hold it back
     * @param nominatedNode its {@code status.nominatedNodeName}, or empty
     * @param preempts whether its preemption policy allows preempting lower-priority pods
     * @param condition its {@code PodScheduled} condition, or null
     * @param generation its {@code metadata.generation}
     * @param resourceVersion its resource version, for references in events
     */
    public record Pending(String schedulerName, boolean gated, String nominatedNode, boolean preempts,
            @Nullable Condition condition, long generation, String resourceVersion) {}

    /** The fields of the {@code PodScheduled} condition that are compared to avoid redundant writes. */
    public record Condition(boolean holds, String reason, String message) {}

    public String namespace() {
        return template.namespace();
    }

    /** Returns {@code namespace/name}. */
    public String key() {
        return template.namespace() + "/" + name;
    }

    /** Returns a copy with another pending state. */
    public Pod with(Pending newPending) {
        return new Pod(uid, name, template, priority, node, terminating, preempted, startMillis, newPending);
    }

    /** Returns a copy that is assigned to a node. */
    public Pod on(String newNode) {
        return new Pod(uid, name, template, priority, newNode, terminating, preempted, startMillis,
                pending);
    }
}
