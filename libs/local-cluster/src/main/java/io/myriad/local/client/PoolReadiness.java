package io.myriad.local.client;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.local.client.NodeCount.NodeSummary;
import io.myriad.model.pool.NodePools;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;

/** Counts the nodes of a cluster's pools that a command no longer has to wait for. */
public final class PoolReadiness {
    private final ApiClient client;
    private final Set<String> names;
    private @Nullable Set<String> failed;

    public PoolReadiness(ApiClient client, NodePools pools) {
        this.client = client;
        this.names = pools.all().stream().flatMap(pool -> pool.nodeNames().stream()).collect(Collectors.toSet());
    }

    /** Returns the number of nodes that are ready, or that the user has made to fail. */
    public int settled() {
        List<NodeSummary> nodes = NodeCount.list(client).stream().filter(node -> names.contains(node.name())).toList();
        if (failed == null && nodes.size() == names.size() && !nodes.stream().allMatch(NodeSummary::ready)) {
            // Read only once, and only if needed: the metadata is many times the size of the Table.
            failed = client.list(ApiPath.of(Resources.NODES), Selection.METADATA, 0, "").items().stream()
                    .filter(node -> NodeOutage.of(node.annotations().getOrDefault(NodeOutage.ANNOTATION, "")) != null
                            || "false".equals(node.labels().get(SimulatedNodes.LABEL)))
                    .map(ApiObject::name).collect(Collectors.toSet());
        }
        Set<String> excluded = failed == null ? Set.of() : failed;
        return (int) nodes.stream().filter(node -> node.ready() || excluded.contains(node.name())).count();
    }
}
