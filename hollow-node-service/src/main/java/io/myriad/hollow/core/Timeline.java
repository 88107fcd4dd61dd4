package io.myriad.hollow.core;

import org.jspecify.annotations.Nullable;

/**
 * Computes the scheduled state changes of running containers from their pod's behavior. Times are milliseconds since
 * the containers started.
 */
final class Timeline {
    private static final long NEVER = Long.MAX_VALUE;

    private Timeline() {}

    /** A scheduled state change. */
    sealed interface Step {
        long at();
    }

    /** The containers exit. */
    record End(long at) implements Step {}

    /** A startup or liveness probe fails. */
    record ProbeFailure(long at, Probe probe) implements Step {}

    /** The containers' readiness changes. */
    record ReadinessChange(long at) implements Step {}

    /** Returns the health of the containers at the given time. */
    static ContainerState.Health health(Behavior behavior, long time) {
        if (time < startMillis(behavior)) {
            return behavior.probe(Probe.Kind.STARTUP) == null
                    ? ContainerState.Health.UNREADY
                    : ContainerState.Health.STARTING;
        }
        boolean ready = behavior.fault() != Behavior.Fault.READINESS && readinessTransitions(behavior, time) % 2 == 0;
        return ready ? ContainerState.Health.READY : ContainerState.Health.UNREADY;
    }

    /**
     * Returns the first step after the given time, or null if the containers keep running unchanged. An overdue exit is
     * returned too.
     *
     * @param time -1 to include steps at the start
     */
    static @Nullable Step next(PodSpec spec, long time) {
        Behavior behavior = spec.behavior();
        long end = behavior.endMillis(spec.restartPolicy());
        return earlier(earlier(end < 0 ? null : new End(end), probeFailure(behavior, time)),
                nextReadinessChange(behavior, Math.max(0, time)));
    }

    private static @Nullable Step earlier(@Nullable Step one, @Nullable Step other) {
        return one == null || other != null && other.at() < one.at() ? other : one;
    }

    private static @Nullable Step probeFailure(Behavior behavior, long time) {
        long start = startMillis(behavior);
        Probe startup = behavior.probe(Probe.Kind.STARTUP);
        Probe liveness = behavior.probe(Probe.Kind.LIVENESS);
        Probe first = startup == null ? liveness : startup;
        if (first != null && first.after(time) < start) {
            return new ProbeFailure(first.after(time), first);
        }
        return liveness != null && behavior.fault() == Behavior.Fault.LIVENESS
                ? new ProbeFailure(liveness.after(Math.max(time, start - 1)), liveness)
                : null;
    }

    private static @Nullable Step nextReadinessChange(Behavior behavior, long time) {
        long start = startMillis(behavior);
        if (time < start) {
            return start == NEVER ? null : new ReadinessChange(start);
        }
        return behavior.flapSeconds() < 0
                ? null
                : new ReadinessChange(
                        start + (readinessTransitions(behavior, time) + 1) * behavior.flapSeconds() * 1_000L);
    }

    /** Returns the number of readiness transitions since the containers first became ready. */
    private static long readinessTransitions(Behavior behavior, long time) {
        return behavior.flapSeconds() < 0 ? 0 : (time - startMillis(behavior)) / (behavior.flapSeconds() * 1_000L);
    }

    /** Returns the time from which probes succeed. */
    private static long startMillis(Behavior behavior) {
        return behavior.fault() == Behavior.Fault.STARTUP ? NEVER : behavior.startSeconds() * 1_000L;
    }
}
