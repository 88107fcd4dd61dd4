package io.myriad.local.rolling;

import java.io.IOException;

import io.myriad.local.client.Management;
import io.myriad.local.cluster.Component;
import io.myriad.terminal.UserError;

/** An installation's means of observing its replicas. */
public interface Probes {
    /** Returns a replica's readiness. One that does not respond is not ready. */
    Management.Health health(Component replica) throws InterruptedException;

    /** Throws a {@link UserError} with the cause if a process has exited without being asked to. */
    void failOnExit() throws IOException, InterruptedException;

    /** Returns the last lines of a replica's log as the end of a message; empty if there are none. */
    String logTail(Component replica) throws IOException, InterruptedException;
}
