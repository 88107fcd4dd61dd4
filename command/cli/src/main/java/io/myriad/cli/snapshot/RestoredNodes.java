package io.myriad.cli.snapshot;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.local.client.Polling;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.PoolNodes;
import io.myriad.model.pool.PoolOwnership;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Tells the user how the Nodes of a restored cluster differ from its pools, which a restore does not change. */
public final class RestoredNodes {
    /** A simulator of an earlier version labels Nodes only when it starts, so the wait must not fail the restore. */
    private static final Duration LABEL_LIMIT = Duration.ofMinutes(1);
    private static final ApiPath OWNERSHIP = ApiPath.of(Resources.CONFIG_MAPS).in(PoolOwnership.NAMESPACE)
            .named(PoolOwnership.NAME);

    private RestoredNodes() {}

    /** Waits until the simulator has labelled the retained Nodes, and prints the differences. */
    public static void report(Cluster cluster, Progress progress) throws IOException, InterruptedException {
        if (cluster.size().simulators() == 0) {
            return;
        }
        try (ApiClient client = AdminClients.of(cluster)) {
            Polling.until("the retained Nodes are not labelled", LABEL_LIMIT, () -> {
                try {
                    return printIfLabelled(cluster, client, progress);
                } catch (StatusException | TransportException e) {
                    throw new IOException(e);
                }
            });
        } catch (UserError e) {
            progress.line("Could not confirm that the Nodes outside the pools are labelled as retained. To label them, "
                    + cluster.restartAdvice() + ".");
        }
    }

    private static boolean printIfLabelled(Cluster cluster, ApiClient client, Progress progress) {
        // The simulator writes the record after the labels.
        boolean labelled = client.find(OWNERSHIP) != null;
        Map<String, Map<String, String>> nodes = new HashMap<>();
        Lists.all(client, ApiPath.of(Resources.NODES), Selection.METADATA,
                node -> Map.entry(node.name(), node.labels()))
                .forEach(node -> nodes.put(node.getKey(), node.getValue()));
        List<String> lines = new ArrayList<>();
        for (NodePool pool : cluster.size().pools().all()) {
            int before = nodes.size();
            pool.nodeNames().forEach(nodes::remove);
            int present = before - nodes.size();
            if (present < pool.count()) {
                lines.add("The snapshot has " + present + " of the " + pool.count() + " Nodes of pool " + pool.name()
                        + ". To register the others: "
                        + cluster.command("scale nodes " + pool.count() + " --pool " + pool.name()));
            }
        }
        if (!labelled && !nodes.isEmpty()) {
            return false;
        }
        long retained = nodes.values().stream().filter(labels -> labels.containsKey(PoolNodes.RETAINED_LABEL)).count();
        if (retained > 0) {
            lines.add("Retained Nodes that no pool has: " + retained + ". To delete them: " + cluster.command("kubectl")
                    + " delete nodes -l " + PoolNodes.RETAINED_LABEL + "=true");
        }
        lines.forEach(progress::line);
        return true;
    }
}
