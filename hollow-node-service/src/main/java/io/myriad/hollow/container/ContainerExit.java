package io.myriad.hollow.container;

import org.jspecify.annotations.Nullable;

/**
 * When and how a container's process ends.
 *
 * @param at the time in epoch milliseconds
 * @param message the termination message
 */
record ContainerExit(long at, int code, String reason, String message) {
    /** The termination reason of a process that cannot be started. */
    static final String START_ERROR_REASON = "StartError";
    /** The exit code of a process whose program the kernel does not execute. */
    static final int EXEC_ERROR = 255;
    /** The exit code after SIGKILL. */
    static final int KILLED = 137;
    /** The exit code of a process that SIGTERM ends. */
    static final int TERMINATED = 143;

    static ContainerExit of(long at, int code) {
        return of(at, code, "");
    }

    static ContainerExit of(long at, int code, String message) {
        return new ContainerExit(at, code, code == 0 ? "Completed" : "Error", message);
    }

    static ContainerExit outOfMemory(long at) {
        return new ContainerExit(at, KILLED, "OOMKilled", "");
    }

    /** Returns the exit that comes first, the first one on a tie. Null stands for no exit. */
    static @Nullable ContainerExit earlier(@Nullable ContainerExit one, @Nullable ContainerExit other) {
        return one == null || (other != null && other.at < one.at) ? other : one;
    }
}
