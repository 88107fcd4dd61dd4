package io.myriad.dashboard.action;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;

import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.lifecycle.PoolScaling;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Durations;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.Terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The pools of a cluster on this machine. They are scaled as by {@code myriad scale nodes}, and under the same lock. */
public final class LocalPools implements Pools {
    private final Session session;
    private final String cluster;
    private final Duration waitLimit;

    /**
     * Creates the pools of the named cluster.
     *
     * @param home the directory that {@code MYRIAD_HOME} names for the command
     * @param java starts the cluster's simulators, and the check of their configuration
     */
    public LocalPools(Path home, String cluster, JavaCommand java) {
        this(home, cluster, java, Durations.parse(Setting.WAIT.defaultValue()).orElseThrow());
    }

    LocalPools(Path home, String cluster, JavaCommand java, Duration waitLimit) {
        // The page shows the nodes as they change, so it needs no other progress.
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        this.session = new Session(new Terminal(silent, silent, false, false), Map.of("MYRIAD_HOME", home.toString()),
                () -> java, InstantSource.system(), new SecureRandom());
        this.cluster = cluster;
        this.waitLimit = waitLimit;
    }

    @Override
    public void scale(String pool, int nodes) throws IOException, InterruptedException {
        Setting.NODES.check(Integer.toString(nodes), "nodes");
        Clusters clusters = session.clusters();
        try (Clusters.Lock _ = clusters.lock(cluster)) {
            PoolScaling.scale(session, clusters.loadRunning(cluster), pool, nodes, waitLimit);
        }
    }
}
