package io.myriad.bench.day;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.bench.Requests;
import io.myriad.bench.rollout.ProductionNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Lists;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * The outage of the last zone of Myriad's simulated nodes.
 *
 * @param healthyZone another zone
 */
record ZoneOutage(ApiClient client, Set<String> nodes, String healthyZone) {
    private static final int WRITES_AT_A_TIME = 32;

    /** Returns nothing unless the cluster has simulated nodes in at least two zones. */
    static Optional<ZoneOutage> plan(ApiClient client) {
        TreeMap<String, Set<String>> zones = new TreeMap<>();
        // Nodes with only KWOK's annotation may belong to KWOK, which ignores the request for an outage.
        Selection simulated = new Selection(ProductionNodes.ZONE_LABEL + "," + SimulatedNodes.LABEL + "=true", "",
                true);
        Lists.all(client, ApiPath.of(Resources.NODES), simulated,
                node -> Map.entry(node.name(), node.labels().getOrDefault(ProductionNodes.ZONE_LABEL, "")))
                .forEach(node -> zones.computeIfAbsent(node.getValue(), _ -> new HashSet<>()).add(node.getKey()));
        zones.remove("");
        return zones.size() < 2
                ? Optional.empty()
                : Optional.of(new ZoneOutage(client, zones.lastEntry().getValue(), zones.firstKey()));
    }

    void begin() throws InterruptedException {
        annotate(NodeOutage.patch(NodeOutage.UNREACHABLE, null));
    }

    void end() throws InterruptedException {
        boolean interrupted = Thread.interrupted(); // Clear the interrupt, which would abort the requests too.
        annotate(NodeOutage.patch(null, null));
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void annotate(ObjectNode patch) throws InterruptedException {
        Requests.sendAll(WRITES_AT_A_TIME, "annotating a Node", nodes,
                node -> client.sendAsync(ApiRequest.of("PATCH", ApiPath.of(Resources.NODES).named(node).text())
                        .withBody(PatchType.MERGE.mediaType(), JsonWriter.write(patch))
                        .withAccept(ApiRequest.PROTOBUF)));
    }
}
