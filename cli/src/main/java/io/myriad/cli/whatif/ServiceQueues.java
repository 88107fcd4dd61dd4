package io.myriad.cli.whatif;

import java.io.IOException;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.cli.api.Management;
import io.myriad.cli.cluster.Cluster;
import io.myriad.cli.cluster.Port;
import io.myriad.cli.cluster.ServiceKind;
import io.myriad.cli.error.UserError;
import io.myriad.control.client.ApiRequest;

/** Reads the backlog of a cluster's controllers, scheduler and kubelets from their Actuators. */
record ServiceQueues(Cluster cluster) {
    boolean areEmpty() throws IOException {
        if (!cluster.directory().supervisor().exits().isEmpty()) {
            throw new UserError(
                    "the copy's process has exited (" + cluster.directory().supervisor().exits().getFirst().cause()
                            + "); check that this machine has free memory and disk space");
        }
        return isZero(read(ServiceKind.SCHEDULER, "schedulingqueue"), "active", "backoff")
                && isZero(read(ServiceKind.HOLLOW_NODES, "nodes"), "podRequestsInFlight", "podRequestsWaiting")
                && read(ServiceKind.CONTROLLER, "workqueues").valueStream()
                        .allMatch(queue -> isZero(queue, "depth", "longestRunningSeconds"));
    }

    private static boolean isZero(JsonNode state, String... fields) {
        return Stream.of(fields).allMatch(field -> state.required(field).asDouble() == 0);
    }

    private JsonNode read(ServiceKind service, String endpoint) throws IOException {
        int port = cluster.port(cluster.components(service).findFirst().orElseThrow(), Port.MANAGEMENT);
        return JsonMapper.shared().readTree(new Management(port).read(endpoint, ApiRequest.JSON));
    }
}
