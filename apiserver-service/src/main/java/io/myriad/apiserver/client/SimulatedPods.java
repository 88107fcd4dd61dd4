package io.myriad.apiserver.client;

import java.net.InetAddress;
import java.time.Instant;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.ObjectView;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.model.simulation.Assumption;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * Recognizes pods that are only simulated. They have no containers, and their addresses must not be connected to,
 * because outside of the cluster they can belong to other hosts. Thread-safe.
 */
public final class SimulatedPods {
    private static final GroupVersionResource NODES = new GroupVersionResource("", "v1", "nodes");
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionResource LEASES = new GroupVersionResource("coordination.k8s.io", "v1", "leases");

    private final ObjectLookup lookup;

    public SimulatedPods(ObjectLookup lookup) {
        this.lookup = lookup;
    }

    /**
     * Whether a node only simulates its pods. A Node that asks to be simulated counts even before a simulator has
     * written its status, which may name real machines, unless another program renews its Lease.
     */
    public boolean isSimulated(JsonNode node) {
        ObjectView view = ObjectView.of(node);
        return SimulatedNodes.hasSimulatedStatus(view)
                || SimulatedNodes.isMarked(view) && !isRenewedByOther(lease(node));
    }

    /** Whether a node is simulated, and is not cut off by an outage. */
    public boolean isReachableAndSimulated(JsonNode node) {
        return isSimulated(node) && !isDown(node);
    }

    /** Whether a simulated node is unreachable or rebooting. */
    public static boolean isDown(JsonNode node) {
        NodeOutage outage = NodeOutage.of(ObjectView.of(node));
        return outage != null && outage.isDown();
    }

    /** Returns the Lease of a node, or a missing node. */
    public JsonNode lease(JsonNode node) {
        ObjectNode lease = lookup.cached(LEASES, SimulatedNodes.LEASE_NAMESPACE,
                node.path("metadata").path("name").asString(""));
        return lease == null ? MissingNode.getInstance() : lease;
    }

    private static boolean isRenewedByOther(JsonNode lease) {
        ObjectView spec = ObjectView.of(lease).at("spec");
        Instant renewed = spec.at("renewTime").time();
        return !lease.path("metadata").path("annotations").has(SimulatedNodes.SIMULATOR) && renewed != null
                && renewed.plusSeconds(spec.at("leaseDurationSeconds").integer()).isAfter(Instant.now());
    }

    /** Returns the error message for a request to a simulated pod. */
    public static String explanation(String pod, String node) {
        return "there are no containers behind pod " + pod + ": node " + node + " only simulates them";
    }

    /** Whether the named node is simulated; false if it does not exist. */
    public boolean isSimulated(String nodeName) {
        ObjectNode node = nodeName.isEmpty() ? null : lookup.cached(NODES, "", nodeName);
        return node != null && isSimulated(node);
    }

    /** Whether a pod is simulated. An imported pod, whose address is a real one, remains so if its Node is deleted. */
    public boolean isSimulatedPod(JsonNode pod) {
        String nodeName = pod.path("spec").path("nodeName").asString("");
        ObjectNode node = nodeName.isEmpty() ? null : lookup.cached(NODES, "", nodeName);
        return node == null ? pod.path("metadata").path("annotations").has(Assumption.ANNOTATION) : isSimulated(node);
    }

    /** Returns an error message if the address belongs to a simulated pod, otherwise null. */
    @Nullable
    String explanation(InetAddress address) {
        if (address.isLoopbackAddress()) {
            return null;
        }
        for (ObjectNode pod : lookup.selectReadable(PODS, "", "status.podIP", address.getHostAddress())) {
            String node = pod.path("spec").path("nodeName").asString("");
            if (isSimulatedPod(pod)) {
                return explanation(pod.path("metadata").path("name").asString(""), node);
            }
        }
        return null;
    }
}
