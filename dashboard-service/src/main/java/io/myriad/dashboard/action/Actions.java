package io.myriad.dashboard.action;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.selector.LabelSelector;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.dashboard.cluster.ClusterWatch;
import io.myriad.dashboard.cluster.NodeState;
import io.myriad.files.FileErrors;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;
import io.myriad.terminal.UserError;

/** Fails and recovers simulated nodes, and scales pools. Methods block, and report refusals as {@link StatusException}. */
public final class Actions {
    private static final int IN_FLIGHT_MAX = 32;

    /** The number of nodes that an action has changed, or the new size of a pool. */
    public record Outcome(int nodes) {}

    private final ApiClient client;
    private final ClusterWatch cluster;
    private final @Nullable Pools pools;
    private final Semaphore scaling = new Semaphore(1);

    public Actions(ApiClient client, ClusterWatch cluster, @Nullable Pools pools) {
        this.client = client;
        this.cluster = cluster;
        this.pools = pools;
    }

    /** Starts an outage of the nodes with a name or labels, and returns their number. */
    public Outcome fail(String selector, String kind) {
        NodeOutage outage = NodeOutage.of(kind);
        if (outage == null) {
            throw refusal("the kind of outage must be one of " + String.join(", ", NodeOutage.texts()));
        }
        return new Outcome(annotate(select(selector), outage));
    }

    /** Ends the outages of the nodes with a name or labels, and returns the number of those that had one. */
    public Outcome recover(String selector) {
        return new Outcome(annotate(select(selector).stream().filter(NodeState::outage).toList(), null));
    }

    /** Returns the pool's size once it is reached. */
    public Outcome scale(String pool, String nodes) throws InterruptedException {
        if (pools == null) {
            throw refusal("only the pools of a local cluster can be scaled here");
        }
        int size = size(nodes);
        if (!scaling.tryAcquire()) {
            throw refusal("a pool is being scaled; wait until that has finished");
        }
        try {
            pools.scale(pool, size);
            return new Outcome(size);
        } catch (UserError e) {
            // Further lines are the end of a service's log, for which the page has no room.
            throw refusal(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        } catch (IOException e) {
            throw refusal(FileErrors.describe(e));
        } finally {
            scaling.release();
        }
    }

    /** Predicts the effect of {@link #fail}, or of {@link #scale} if a pool is given. Changes nothing. */
    public Impact impact(String selector, String pool, String nodes) {
        if (pool.isEmpty()) {
            return Impact.of(cluster.nodes(), select(selector), Long.MAX_VALUE);
        }
        List<NodeState> members = cluster.nodes().stream()
                .filter(node -> node.simulated() && node.simulatedPool().equals(pool)).toList();
        return Impact.of(cluster.nodes(), members, members.size() - size(nodes));
    }

    private static int size(String nodes) {
        if (!nodes.matches("\\d{1,6}")) {
            throw refusal("the size must be a number of nodes");
        }
        return Integer.parseInt(nodes);
    }

    private List<NodeState> select(String text) {
        List<NodeState> nodes = cluster.nodes().stream().filter(node -> node.info().name().equals(text)).toList();
        if (nodes.isEmpty() && !text.isBlank()) {
            LabelSelector selector = LabelSelector.parse(text);
            nodes = cluster.nodes().stream().filter(node -> selector.matches(node.info().labels())).toList();
        }
        if (nodes.isEmpty()) {
            throw refusal("no node has the name or the labels '" + text + "'");
        }
        if (!nodes.stream().allMatch(NodeState::simulated)) {
            throw refusal("only simulated nodes have outages; add " + SimulatedNodes.LABEL + "=true to the selector");
        }
        return nodes;
    }

    private int annotate(List<NodeState> nodes, @Nullable NodeOutage outage) {
        ObjectNode patch = NodeOutage.patch(outage, null);
        return Flux.fromIterable(nodes).map(node -> ApiPath.of(Resources.NODES).named(node.info().name()))
                .flatMap(path -> Mono.fromFuture(client.patchAsync(path, PatchType.MERGE, patch), true)
                        .onErrorComplete(failure -> failure instanceof StatusException e
                                && e.status().reason() == StatusReason.NOT_FOUND),
                        IN_FLIGHT_MAX)
                .count().blockOptional().orElseThrow().intValue();
    }

    private static StatusException refusal(String message) {
        return new StatusException(Status.badRequest(message));
    }
}
