package io.myriad.cli;

import java.io.IOException;
import java.util.List;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.cli.api.NodeCount;
import io.myriad.cli.cluster.AdminClients;
import io.myriad.cli.cluster.Cluster;
import io.myriad.cli.terminal.Progress;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;

/** The Node objects that are no longer simulated after a cluster was scaled down. */
final class SurplusNodes {
    private SurplusNodes() {}

    /** Deletes the nodes whose index is beyond the size of the cluster. */
    static void delete(Cluster cluster, Progress progress) throws IOException, InterruptedException {
        int first = cluster.size().nodes();
        try (ApiClient client = AdminClients.of(cluster)) {
            List<String> gone = NodeCount.names(client).stream().filter(name -> isBeyond(name, first)).toList();
            if (!gone.isEmpty()) {
                progress.step("Deleting " + gone.size() + (gone.size() == 1 ? " node" : " nodes"), step -> {
                    for (String name : gone) {
                        deleteNode(client, name);
                    }
                    return "";
                });
            }
        }
    }

    private static void deleteNode(ApiClient client, String name) {
        try {
            client.send(ApiRequest.of("DELETE", ApiPath.of(Resources.NODES).named(name).text()));
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
        }
    }

    private static boolean isBeyond(String node, int first) {
        if (!node.startsWith(Cluster.NODE_NAME_PREFIX)) {
            return false;
        }
        try {
            return Integer.parseInt(node.substring(Cluster.NODE_NAME_PREFIX.length())) >= first;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
