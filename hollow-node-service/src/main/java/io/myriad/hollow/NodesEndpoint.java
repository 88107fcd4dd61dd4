package io.myriad.hollow;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.stereotype.Component;

/** {@code /actuator/nodes}: how many nodes and pods are simulated, and the backlog of their status updates. */
@Component
@Endpoint(id = "nodes")
public final class NodesEndpoint {
    /**
     * The state of the simulation.
     *
     * @param ready the nodes that are registered and have a Lease
     */
    public record Nodes(int nodes, int ready, int pods, int podRequestsInFlight, int podRequestsWaiting) {}

    private final ObjectProvider<HollowNodeService> service;

    public NodesEndpoint(ObjectProvider<HollowNodeService> service) {
        this.service = service;
    }

    /** Returns null, which is HTTP 404, if no nodes are simulated in this process. */
    @ReadOperation
    public @Nullable Nodes nodes() {
        HollowNodeService running = service.getIfAvailable();
        return running == null ? null : running.describe();
    }
}
