package io.myriad.hollow.core;

import java.time.Instant;
import java.util.function.Function;

/** What a container does. */
sealed interface ContainerState {
    /** The exit code of a container that was killed. */
    int KILLED = 137;
    /** The exit code of a container that was stopped with SIGTERM, which simulated containers do not handle. */
    int STOPPED = 143;

    /** What a running container's probes say. */
    enum Health {
        /** Its startup probe has not succeeded yet. */
        STARTING, UNREADY, READY
    }

    /**
     * It does not run yet, or not again.
     *
     * @param alone whether the containers that the pod's annotations leave alone run meanwhile
     * @param message may name the container
     */
    record Waiting(String reason, boolean alone, Function<Container, String> message) implements ContainerState {
        Waiting(String reason) {
            this(reason, false, container -> "");
        }
    }

    /**
     * It runs.
     *
     * @param failures how often a probe has failed in a row that can have it killed
     */
    record Running(Instant started, Health health, int failures) implements ContainerState {
        boolean ready() {
            return health == Health.READY;
        }
    }

    /**
     * It has ended.
     *
     * @param restarts how often it had been started again by then
     */
    record Terminated(int exitCode, String reason, int restarts, Instant started, Instant finished)
            implements
                ContainerState {
        Terminated(int exitCode, int restarts, Instant started, Instant finished) {
            this(exitCode, exitCode == 0 ? "Completed" : "Error", restarts, started, finished);
        }
    }
}
