package io.myriad.hollow.command;

import io.myriad.hollow.preflight.Refusal;

/** How a process in a simulated container ends: the container's command, an exec probe or a lifecycle hook. */
public sealed interface Ending {
    /** The process keeps running. */
    Ending NEVER = new Never();
    /** The process waits for input. */
    Ending AWAITS_STDIN = new AwaitsStdin();

    /**
     * The process exits.
     *
     * @param millis the time until it exits
     * @param message for a container, its termination message, which is the tail of its log if its
     *     {@code terminationMessagePolicy} asks for that; for a probe or hook, its output
     */
    record Exit(long millis, int code, String message) implements Ending {}

    /** The process runs until it is killed. */
    record Never() implements Ending {}

    /** The process reads the container's open stdin, so an attached client decides when and how it exits. */
    record AwaitsStdin() implements Ending {}

    /** The process cannot be started. */
    record StartError(Refusal refusal) implements Ending {
        /** The exit code that the runtime reports for such a process. */
        public static final int EXIT_CODE = 128;
    }

    /**
     * The ending depends on something that is not simulated.
     *
     * @param cause a clause for an event, such as {@code program "nginx" is not simulated}; empty if the container has
     *     no command and runs its image's entrypoint
     */
    record Unknown(String cause) implements Ending {}
}
