package io.myriad.local.lifecycle;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.PoolSettings;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;
import io.myriad.terminal.UserError;

/** Changes the number of nodes in a pool of a running cluster. */
public final class PoolScaling {
    private PoolScaling() {}

    /** Sets a pool's size and, unless the limit is zero, waits for its nodes. The caller holds the cluster's lock. */
    public static void scale(Session session, ClusterState state, String poolName, int nodes, Duration wait)
            throws IOException, InterruptedException {
        Cluster cluster = state.cluster();
        NodePool pool = pool(cluster, poolName);
        NodePools pools = PoolSettings.checked(() -> cluster.size().pools().withCount(pool.name(), nodes,
                "cannot scale to " + Lifecycle.nodes(nodes)));
        Cluster resized = session.clusters().resized(cluster, cluster.size().with(pools), session.random());
        ServiceCheck.run(session, resized, resized.components().map(Component::kind)
                .filter(kind -> kind == ServiceKind.HOLLOW_NODES || resized.size().inOneProcess()));
        // Restart even if the number is unchanged, which registers deleted nodes again.
        List<Component> simulators = resized.components(ServiceKind.HOLLOW_NODES).toList();
        ClusterState changed = state.withRestart(simulators.getFirst()).with(resized);
        changed.write();
        Lifecycle lifecycle = new Lifecycle(session, changed);
        lifecycle.restartSimulators("Scaling " + (pools.others().isEmpty() ? "" : "pool " + pool.name() + " ") + "from "
                + Lifecycle.nodes(pool.count()) + " to " + Lifecycle.nodes(nodes), wait);
        if (pools.nodes() > JavaCommand.SMALL_CLUSTER_NODES
                && cluster.size().nodes() <= JavaCommand.SMALL_CLUSTER_NODES) {
            session.progress().line("The services keep the settings of a small cluster. To adapt them to the new size, "
                    + cluster.restartAdvice() + ".");
        }
        if (nodes < pool.count()) {
            SurplusNodes.delete(resized, pool, nodes, session.progress());
        }
    }

    private static NodePool pool(Cluster cluster, String name) {
        NodePools pools = cluster.size().pools();
        return pools.named(name).orElseThrow(() -> new UserError("cluster '" + cluster.name() + "' has no pool '" + name
                + "'; it has: " + names(pools.all())));
    }

    /** Lists the names of pools for a message. */
    public static String names(List<NodePool> pools) {
        return pools.stream().map(NodePool::name).collect(Collectors.joining(", "));
    }
}
