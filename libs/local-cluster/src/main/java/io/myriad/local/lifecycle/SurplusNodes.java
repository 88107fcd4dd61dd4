package io.myriad.local.lifecycle;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;
import io.myriad.local.client.NodeCount;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.settings.ClusterSize;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.PoolNodes;
import io.myriad.model.simulation.SimulatedNodes;
import io.myriad.terminal.Progress;

/**
 * The Nodes that a pool no longer has after it was scaled down. The simulator deletes them too, but the command must not
 * return before they are gone, and the running simulator may be of a version without pools.
 */
final class SurplusNodes {
    private SurplusNodes() {}

    /** Deletes the Nodes that the pool has registered, from an index on, and their Leases. */
    static void delete(Cluster cluster, NodePool before, int first, Progress progress)
            throws IOException, InterruptedException {
        Set<String> surplus = new HashSet<>(before.nodeNames().subList(first, before.count()));
        try (ApiClient client = AdminClients.of(cluster)) {
            progress.step("Deleting " + Lifecycle.nodes(surplus.size()), step -> {
                NodeCount.names(client).stream().filter(surplus::contains).forEach(name -> delete(client, name));
                return "";
            });
        }
    }

    private static void delete(ApiClient client, String name) {
        String node = ApiPath.of(Resources.NODES).named(name).text();
        unlessGone(() -> {
            if (new PoolNodes(ClusterSize.NODE_NAME_PREFIX)
                    .isRegisteredByPool(client.send(ApiRequest.of("GET", node)).tree())) {
                List.of(node, ApiPath.of(Resources.LEASES).in(SimulatedNodes.LEASE_NAMESPACE).named(name).text())
                        .forEach(path -> unlessGone(() -> client.send(ApiRequest.of("DELETE", path))));
            }
        });
    }

    private static void unlessGone(Runnable request) {
        try {
            request.run();
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
        }
    }
}
