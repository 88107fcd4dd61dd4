package io.myriad.hollow.model;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.time.Millis;
import io.myriad.model.simulation.Assumption;
import io.myriad.model.simulation.QuantityWave;

/**
 * The behavior that a pod's annotations prescribe for its containers. What they leave open, the commands decide.
 *
 * @param container the only container with this behavior, or empty for all regular containers
 * @param regularCount the number of regular containers with this behavior
 * @param runSeconds the time after which the containers exit, or -1
 * @param exitCode their exit code, or -1
 * @param startSeconds how long their probes fail after a start
 * @param flapSeconds the interval at which they alternate between ready and not ready, or -1
 * @param stopSeconds the time from SIGTERM until they exit, or -1
 * @param fault the injected fault
 * @param memory their total memory usage, or null
 * @param imagesLoaded whether the node has the images of all containers without pulling them
 * @param assumption what replaces the interpretation of commands, probes and hooks
 * @param problems validation errors of the annotations
 */
public record Behavior(String container, int regularCount, int runSeconds, int exitCode, int startSeconds,
        int flapSeconds,
        int stopSeconds,
        Fault fault, @Nullable QuantityWave memory, boolean imagesLoaded, Assumption assumption,
        List<String> problems) {
    /** A fault that is injected into containers. */
    public enum Fault {
        NONE(""),
        IMAGE_PULL("image-pull"),
        INIT("init"),
        INIT_HANGS("init-hang"),
        STARTUP("startup"),
        READINESS("readiness"),
        LIVENESS("liveness"),
        OUT_OF_MEMORY("oom"),
        EVICTION("eviction");

        /** The value of the annotation {@code myriad.io/fail}. */
        final String text;

        Fault(String text) {
            this.text = text;
        }
    }

    /** The behavior of a pod without annotations. */
    public static final Behavior DEFAULT = new Behavior("", 0, -1, -1, 0, -1, -1, Fault.NONE, null, false,
            Assumption.NONE,
            List.of());

    /** The run time of containers that must exit but specify no duration. */
    public static final long DEFAULT_RUN_MILLIS = 1_000;

    /** Returns the behavior of one container: this one if it applies, otherwise the default. */
    public Behavior of(Container one) {
        return appliesTo(one) ? this : DEFAULT;
    }

    /** Whether commands, probes and hooks decide what the containers do. */
    public boolean isInterpreted() {
        return assumption == Assumption.NONE;
    }

    public boolean appliesTo(Container one) {
        return container.isEmpty() ? one.kind() == Container.Kind.REGULAR : container.equals(one.name());
    }

    /** Whether the annotations, rather than the commands, determine when the containers exit. */
    public boolean setsRunTime() {
        return runSeconds >= 0 || exitCode >= 0 || fault == Fault.OUT_OF_MEMORY || fault == Fault.EVICTION
                || fault == Fault.STARTUP || fault == Fault.LIVENESS;
    }

    public long runMillis() {
        return runSeconds >= 0 ? runSeconds * 1_000L : DEFAULT_RUN_MILLIS;
    }

    public boolean affectsProbes() {
        return startSeconds > 0 || flapSeconds > 0 || fault == Fault.STARTUP || fault == Fault.LIVENESS
                || fault == Fault.READINESS;
    }

    /** Whether a startup or liveness probe fails in a container that has run for the given time. */
    public boolean failsProbe(Probe.Kind kind, long ranMillis) {
        return ranMillis < startMillis() || failsForEver(kind);
    }

    public boolean failsForEver(Probe.Kind kind) {
        return (kind == Probe.Kind.STARTUP && fault == Fault.STARTUP)
                || (kind == Probe.Kind.LIVENESS && fault == Fault.LIVENESS);
    }

    /** Whether a container that has run for the given time may be ready. */
    public boolean isReady(long ranMillis) {
        return ranMillis >= startMillis() && fault != Fault.READINESS && flaps(ranMillis) % 2 == 0;
    }

    /** Returns the run time at which {@link #isReady} may change next, or {@link Millis#NEVER}. */
    public long nextReadinessChange(long ranMillis) {
        if (ranMillis < startMillis()) {
            return startMillis();
        }
        return flapSeconds < 0 ? Millis.NEVER : startMillis() + (flaps(ranMillis) + 1) * flapSeconds * 1_000L;
    }

    private long flaps(long ranMillis) {
        return flapSeconds < 0 ? 0 : (ranMillis - startMillis()) / (flapSeconds * 1_000L);
    }

    private long startMillis() {
        return startSeconds * 1_000L;
    }
}
