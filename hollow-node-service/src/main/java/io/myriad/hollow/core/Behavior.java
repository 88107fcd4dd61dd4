package io.myriad.hollow.core;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The simulated behavior of a pod's containers, derived from the pod's annotations and the containers' commands.
 *
 * @param container the only container with this behavior, or empty for all containers
 * @param runSeconds the time after which the containers exit, or -1
 * @param exitCode their exit code, or -1
 * @param startSeconds how long their probes fail after a start
 * @param flapSeconds the interval at which they alternate between ready and not ready, or -1
 * @param fault the injected fault
 * @param probes the probes that detect the behavior, at most one of each kind
 * @param problems validation errors of the annotations
 */
record Behavior(String container, int runSeconds, int exitCode, int startSeconds, int flapSeconds, Fault fault,
        List<Probe> probes, List<String> problems) {
    /** A fault that is injected into containers. */
    enum Fault {
        NONE(""),
        IMAGE_PULL("image-pull"),
        /** Caused by an invalid image name, not by an annotation. */
        IMAGE_NAME(""),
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
    static final Behavior DEFAULT = new Behavior("", -1, -1, 0, -1, Fault.NONE, List.of(), List.of());

    /** Default run time of containers that must exit but specify no duration. */
    private static final long DEFAULT_RUN_MILLIS = 1_000;

    /**
     * Returns a copy in which the named container, or all containers if the name is empty, exits with the given delay
     * and code (-1: unspecified).
     */
    Behavior withExit(String ended, int afterSeconds, int withExitCode) {
        return new Behavior(ended, afterSeconds, withExitCode, startSeconds, flapSeconds, fault, probes, problems);
    }

    /** Returns the behavior of a pod in which the named container has an invalid image name. */
    Behavior withInvalidImage(String refused) {
        return new Behavior(refused, -1, -1, 0, -1, Fault.IMAGE_NAME, probes, problems);
    }

    /** Whether the annotations determine how the containers exit, in which case their commands are ignored. */
    boolean overridesCommands() {
        return runSeconds >= 0 || exitCode >= 0 || fault != Fault.NONE;
    }

    /** Whether this behavior applies to the container. The other containers run normally. */
    boolean appliesTo(Container one) {
        return container.isEmpty() || container.equals(one.name());
    }

    /** Returns the time after which the containers exit on their own, or -1 if they keep running. */
    long endMillis(RestartPolicy policy) {
        if (runSeconds >= 0) {
            return runSeconds * 1_000L;
        }
        return switch (fault) {
            case OUT_OF_MEMORY, EVICTION -> DEFAULT_RUN_MILLIS;
            case STARTUP, LIVENESS -> -1;
            default -> policy == RestartPolicy.ALWAYS && exitCode < 0 ? -1 : DEFAULT_RUN_MILLIS;
        };
    }

    /** Returns the probe of the given kind, or null if there is none. */
    @Nullable
    Probe probe(Probe.Kind kind) {
        for (Probe probe : probes) {
            if (probe.kind() == kind) {
                return probe;
            }
        }
        return null;
    }
}
