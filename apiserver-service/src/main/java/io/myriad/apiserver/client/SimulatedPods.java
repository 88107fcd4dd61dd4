package io.myriad.apiserver.client;

import java.net.InetAddress;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Recognizes pods that are only simulated. They have no containers, and their addresses must not be connected to,
 * because outside of the cluster they can belong to other hosts. Thread-safe.
 */
public final class SimulatedPods {
    private static final GroupVersionResource NODES = new GroupVersionResource("", "v1", "nodes");
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    /** The prefix of {@code containerRuntimeVersion} on simulated nodes. */
    private static final String RUNTIME = "hollow://";

    private final ObjectLookup lookup;

    public SimulatedPods(ObjectLookup lookup) {
        this.lookup = lookup;
    }

    /** Whether a node only simulates its pods. */
    public static boolean isSimulated(JsonNode node) {
        return node.path("status").path("nodeInfo").path("containerRuntimeVersion").asString("").startsWith(RUNTIME);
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

    /** Returns an error message if the address belongs to a simulated pod, otherwise null. */
    @Nullable
    String explanation(InetAddress address) {
        if (address.isLoopbackAddress()) {
            return null;
        }
        for (ObjectNode pod : lookup.select(PODS, "", "status.podIP", address.getHostAddress())) {
            String node = pod.path("spec").path("nodeName").asString("");
            if (isSimulated(node)) {
                return explanation(pod.path("metadata").path("name").asString(""), node);
            }
        }
        return null;
    }
}
