package io.myriad.local.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Lists;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;
import io.myriad.terminal.UserError;

/** Starts and ends outages of simulated nodes by annotating their Node objects. */
public final class NodeOutages {
    private static final int NAMES_IN_MESSAGE_MAX = 3;

    /** The metadata of a Node. */
    record Node(String name, Map<String, String> labels, Map<String, String> annotations) {}

    private final ApiClient client;

    public NodeOutages(ApiClient client) {
        this.client = client;
    }

    /**
     * Makes the selected nodes fail, and returns their names.
     *
     * @param rebootDuration the duration of a reboot, or null for the default
     */
    public List<String> fail(List<String> selectors, NodeOutage outage, @Nullable Duration rebootDuration)
            throws InterruptedException {
        List<Node> nodes = select(selectors);
        Set<String> leasedByOthers = list(ApiPath.of(Resources.LEASES).in(SimulatedNodes.LEASE_NAMESPACE)).stream()
                .filter(lease -> !lease.annotations().containsKey(SimulatedNodes.SIMULATOR)).map(ApiObject::name)
                .collect(Collectors.toSet());
        refuse(nodes.stream().filter(node -> leasedByOthers.contains(node.name)).toList(),
                "another program, such as a real kubelet, holds the Lease of ", "; select only simulated nodes");
        return annotate(nodes, outage,
                rebootDuration == null ? null : Long.toString(Math.ceilDiv(rebootDuration.toMillis(), 1_000)));
    }

    /** Ends the outages of the selected nodes, and returns the names of those that had one. */
    public List<String> recover(List<String> selectors) throws InterruptedException {
        return annotate(
                select(selectors).stream().filter(node -> node.annotations.containsKey(NodeOutage.ANNOTATION)).toList(),
                null, null);
    }

    private List<Node> select(List<String> selectors) {
        return select(selectors, list(ApiPath.of(Resources.NODES)).stream()
                .map(node -> new Node(node.name(), node.labels(), node.annotations())).toList());
    }

    /**
     * Returns the nodes that match any selector, sorted by name. A selector is a node's name or else a label selector.
     *
     * @throws UserError if a selector is invalid, matches no node, or matches a node that is not simulated
     */
    static List<Node> select(List<String> selectors, List<Node> all) {
        Map<String, Node> byName = all.stream().collect(Collectors.toMap(Node::name, node -> node));
        List<Node> selected = NodeSelectors.select(selectors, byName, Node::labels,
                "see 'kubectl get nodes --show-labels'");
        refuse(selected.stream().filter(node -> !SimulatedNodes.isMarked(node.labels, node.annotations))
                .toList(),
                "only simulated nodes have outages, not ",
                "; add " + SimulatedNodes.LABEL + "=true to the label selector");
        return selected;
    }

    private static void refuse(List<Node> nodes, String cause, String wayOut) {
        if (!nodes.isEmpty()) {
            int more = nodes.size() - NAMES_IN_MESSAGE_MAX;
            throw new UserError(cause
                    + nodes.stream().limit(NAMES_IN_MESSAGE_MAX).map(Node::name).collect(Collectors.joining(", "))
                    + (more > 0 ? " and " + more + " more" : "") + wayOut);
        }
    }

    private List<ApiObject> list(ApiPath path) {
        return Lists.all(client, path, Selection.METADATA, object -> object);
    }

    /** Sets the annotations, or removes those that are null. Returns the names of the nodes that still exist. */
    private List<String> annotate(List<Node> nodes, @Nullable NodeOutage outage, @Nullable String rebootSeconds)
            throws InterruptedException {
        byte[] body = NodeOutage.patch(outage, rebootSeconds).toString().getBytes(StandardCharsets.UTF_8);
        Queue<String> patched = new ConcurrentLinkedQueue<>();
        try {
            Concurrently.forEach(nodes, node -> {
                client.send(ApiRequest.of("PATCH", ApiPath.of(Resources.NODES).named(node.name).text())
                        .withBody(PatchType.MERGE.mediaType(), body).withAccept(ApiRequest.PROTOBUF));
                patched.add(node.name);
            });
        } catch (StatusException | TransportException e) {
            throw new UserError("failed to annotate a node: " + e.getMessage() + "; " + patched.size() + " of "
                    + nodes.size() + " nodes were changed, so run the command again", e);
        }
        return patched.stream().sorted().toList();
    }
}
