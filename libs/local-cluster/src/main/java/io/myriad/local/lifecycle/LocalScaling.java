package io.myriad.local.lifecycle;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.rolling.ReplicaWait;
import io.myriad.local.settings.ClusterSize;

/** The steps by which a running cluster gets another number of replicas. The caller holds the cluster's lock. */
public final class LocalScaling {
    private LocalScaling() {}

    /** Stops an instance for good. A store member must have left the store, since its data is deleted. */
    public static void remove(Cluster cluster, Component component) throws IOException {
        if (!cluster.size().inOneProcess()) {
            cluster.directory().supervisor().remove(component.name(), Lifecycle.STOP_GRACE);
        }
        if (component.kind() == ServiceKind.STORE) {
            ClusterDirectory.delete(cluster.directory().data().resolve(component.name()));
        }
    }

    /** Records the new numbers, and returns the state. A single process is replaced by separate ones at once. */
    public static ClusterState resize(Session session, ClusterState state, Map<ServiceKind, Integer> counts,
            Duration limit) throws IOException, InterruptedException {
        Cluster before = state.cluster();
        ClusterSize old = before.size();
        ClusterSize size = new ClusterSize(old.pools(), counts.getOrDefault(ServiceKind.STORE, old.stores()),
                counts.getOrDefault(ServiceKind.APISERVER, old.apiservers()),
                counts.getOrDefault(ServiceKind.CONTROLLER, old.controllers()),
                counts.getOrDefault(ServiceKind.SCHEDULER, old.schedulers()), old.simulators(), !old.inOneProcess());
        if (old.inOneProcess() && size.equals(old)) {
            return state;
        }
        Clusters clusters = session.clusters();
        Cluster resized = clusters.resized(before, size, session.random());
        Cluster after = counts.containsKey(ServiceKind.APISERVER)
                ? clusters.balanced(resized, session.random())
                : resized;
        ClusterState changed = state.with(after);
        Renewal.run(session, state);
        ServiceCheck.run(session, after, after.components().map(Component::kind));
        Lifecycle lifecycle = new Lifecycle(session, changed);
        if (old.inOneProcess()) {
            new Lifecycle(session, state).stop(Lifecycle.STOP_GRACE);
            after.directory().supervisor().remove(Cluster.ALL_IN_ONE, Duration.ZERO);
            changed.write();
            lifecycle.startKeepingContext(limit);
            return changed;
        }
        Launcher launcher = new Launcher(session, changed);
        for (ServiceKind kind : List.of(ServiceKind.CONTROLLER, ServiceKind.SCHEDULER)) {
            // A single replica runs without an election, and would stay active beside the leader of the new ones.
            if (kind.count(old) == 1 && kind.count(size) > 1) {
                Component only = after.components(kind).findFirst().orElseThrow();
                launcher.define(after.process(only));
                lifecycle.restartWhole(only, limit);
            }
        }
        changed.write();
        launcher.launchLoadBalancer();
        return changed;
    }

    /** Starts an instance unless it runs, and waits until it is ready. Returns whether it had to be started. */
    public static boolean add(Session session, ClusterState state, Component component, Duration limit)
            throws IOException, InterruptedException {
        Cluster cluster = state.cluster();
        if (cluster.directory().supervisor().names().contains(cluster.process(component).name())) {
            LocalProbes.fromNow(cluster).awaitReady(limit, List.of(component), ReplicaWait.lines(session.progress()));
            return false;
        }
        new Lifecycle(session, state).add(component, limit);
        return true;
    }
}
