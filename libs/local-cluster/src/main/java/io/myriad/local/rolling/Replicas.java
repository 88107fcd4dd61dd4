package io.myriad.local.rolling;

import java.io.IOException;
import java.util.List;

import io.myriad.local.cluster.Component;

/** An installation's part of a rolling restart. */
public interface Replicas extends Probes {
    /** Returns the replicas that should be running. */
    List<Component> all();

    /** Returns the body of a replica's {@code /actuator/info}. */
    byte[] info(Component replica) throws IOException, InterruptedException;

    /** Returns the title of a replica's step. */
    default String title(Component replica, boolean leads) throws IOException {
        return "Restarting " + replica.name() + (leads ? " (leader)" : "");
    }

    /** Stops a replica gracefully, and returns when its next process has been launched. */
    void restart(Component replica) throws IOException, InterruptedException;

    /** Returns the advice for a rolling restart that has stopped. */
    String remedy();
}
