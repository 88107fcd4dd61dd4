package io.myriad.cli.installation;

import java.io.IOException;
import java.util.Map;

import io.myriad.local.cluster.ServiceKind;
import io.myriad.terminal.UserError;

/** An installation's steps for changing the number of replicas. Each can be repeated after an interruption. */
public interface Scaler {
    /** Throws a {@link UserError} with the alternative, unless the installation can have these numbers of replicas. */
    void check(Map<ServiceKind, Integer> counts) throws IOException, InterruptedException;

    /** Returns the name of a replica, by its number from 1. */
    String name(ServiceKind kind, int number);

    /** Stops a replica for good. A store member must have left the store, since its data is deleted. */
    void remove(Installation.Instance replica) throws IOException, InterruptedException;

    /** Records the numbers. Returns whether running replicas have yet to be restarted to learn of them. */
    boolean resize(Map<ServiceKind, Integer> counts) throws IOException, InterruptedException;

    /** Starts a replica unless it runs, and waits until it is ready. Returns whether it had to be started. */
    boolean add(ServiceKind kind, String name) throws IOException, InterruptedException;
}
