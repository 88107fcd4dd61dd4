package io.myriad.hollow.core;

import java.time.Instant;
import java.util.function.Function;

/** The state of a container: waiting, running or terminated. */
sealed interface ContainerState {
    /** The exit code after SIGKILL. */
    int KILLED = 137;
    /** The exit code after SIGTERM, which simulated containers do not handle. */
    int STOPPED = 143;

    /** The result of a running container's probes. */
    enum Health {
        /** The startup probe has not succeeded yet. */
        STARTING, UNREADY, READY
    }

    /**
     * The container is waiting to start or restart.
     *
     * @param othersRunning whether the containers that the behavior does not apply to run in the meantime
     * @param message builds the status message for a container
     */
    record Waiting(String reason, boolean othersRunning,
            Function<Container, String> message) implements ContainerState {
        Waiting(String reason) {
            this(reason, false, container -> "");
        }
    }

    /**
     * The container is running.
     *
     * @param failures the number of consecutive failures of its startup or liveness probe
     */
    record Running(Instant started, Health health, int failures) implements ContainerState {
        boolean ready() {
            return health == Health.READY;
        }
    }

    /**
     * The container has terminated.
     *
     * @param restarts its restart count at that time
     */
    record Terminated(int exitCode, String reason, int restarts, Instant started, Instant finished)
            implements
                ContainerState {
        Terminated(int exitCode, int restarts, Instant started, Instant finished) {
            this(exitCode, exitCode == 0 ? "Completed" : "Error", restarts, started, finished);
        }
    }
}
