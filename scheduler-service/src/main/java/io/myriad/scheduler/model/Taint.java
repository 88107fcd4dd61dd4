package io.myriad.scheduler.model;

/**
 * A node taint, which repels pods that do not tolerate it.
 *
 * @param value the value, or empty
 */
public record Taint(String key, String value, Effect effect) {
    /** The effect of a taint on pods that do not tolerate it. */
    public enum Effect {
        NO_SCHEDULE,
        PREFER_NO_SCHEDULE,
        /** Prevents scheduling like {@link #NO_SCHEDULE}; a controller also evicts running pods. */
        NO_EXECUTE
    }

    /** The taint that corresponds to {@code spec.unschedulable}. */
    public static final Taint UNSCHEDULABLE = new Taint("node.kubernetes.io/unschedulable", "", Effect.NO_SCHEDULE);

    /** Whether the taint prevents scheduling, rather than only lowering the node's score. */
    public boolean forbids() {
        return effect != Effect.PREFER_NO_SCHEDULE;
    }
}
