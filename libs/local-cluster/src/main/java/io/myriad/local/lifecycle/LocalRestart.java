package io.myriad.local.lifecycle;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.local.client.Management;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.Upgrade;
import io.myriad.local.rolling.Replicas;
import io.myriad.local.rolling.RollingRestart;
import io.myriad.terminal.UserError;

/** Replaces the processes of a running cluster with the current build and flags. The caller holds the cluster's lock. */
public final class LocalRestart implements Replicas {
    private final Session session;
    private final Cluster cluster;
    private final Lifecycle lifecycle;
    private final Launcher launcher;
    private LocalProbes probes;

    private LocalRestart(Session session, ClusterState state) throws IOException {
        this.session = session;
        this.cluster = state.cluster();
        this.lifecycle = new Lifecycle(session, state);
        this.launcher = new Launcher(session, state);
        this.probes = LocalProbes.fromNow(cluster);
    }

    /**
     * Restarts some of the instances, or the single process with all of them.
     *
     * @param limit how long to wait for a process that is neither ready nor making progress
     * @throws UserError with the cause, if the limit passes or a process exits by itself
     */
    public static void run(Session session, ClusterState state, Predicate<Component> chosen, Duration limit,
            RollingRestart.Listener listener) throws IOException, InterruptedException {
        Renewal.run(session, state);
        ServiceCheck.run(session, state.cluster(), state.cluster().components().map(Component::kind));
        new LocalRestart(session, state).run(chosen, limit, listener);
    }

    /**
     * Restarts all processes but the load balancer, which a cluster of several API servers gets now if it has none.
     *
     * @param version the version of Kubernetes afterwards
     */
    public static void all(Session session, ClusterState state, KubernetesVersion version, Duration limit,
            RollingRestart.Listener listener) throws IOException, InterruptedException {
        Cluster before = state.cluster();
        Upgrade.require("cluster '" + before.name() + "'", before.version(), version);
        Cluster after = session.clusters().balanced(before.with(version), session.random());
        ClusterState changed = after.equals(before) ? state : state.with(after);
        Renewal.run(session, changed);
        ServiceCheck.run(session, after, after.components().map(Component::kind));
        if (!changed.equals(state)) {
            changed.write();
        }
        LocalRestart restart = new LocalRestart(session, changed);
        restart.launcher.launchLoadBalancer();
        restart.run(_ -> true, limit, listener);
        restart.launcher.restartBackups();
    }

    private void run(Predicate<Component> chosen, Duration limit, RollingRestart.Listener listener)
            throws IOException, InterruptedException {
        if (cluster.size().inOneProcess()) {
            lifecycle.restartWhole(all().getFirst(), limit);
        } else {
            new RollingRestart(this, session.terminal(), limit).run(all().stream().filter(chosen).toList(), listener);
        }
    }

    @Override
    public List<Component> all() {
        return cluster.components().toList();
    }

    @Override
    public Management.Health health(Component replica) {
        return probes.health(replica);
    }

    @Override
    public byte[] info(Component replica) throws IOException {
        return Management.of(cluster, replica).read("info", "application/json");
    }

    @Override
    public String title(Component replica, boolean leads) throws IOException {
        return Replicas.super.title(replica, leads)
                + (launcher.hasOtherBuild(cluster.process(replica)) ? " with the new build" : "");
    }

    @Override
    public void restart(Component replica) throws IOException {
        launcher.restart(cluster.process(replica), true);
        probes = LocalProbes.fromNow(cluster);
    }

    @Override
    public void failOnExit() throws IOException {
        probes.failOnExit();
    }

    @Override
    public String logTail(Component replica) throws IOException {
        return probes.logTail(replica);
    }

    @Override
    public String remedy() {
        return "Run it again when '" + cluster.command("status") + "' shows all services as ready; '"
                + cluster.command("restart COMPONENT") + "' restarts one regardless of the others.";
    }
}
