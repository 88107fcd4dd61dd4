package io.myriad.hollow;

import java.time.Instant;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.hollow.api.EventType;

/**
 * An Event of a simulated kubelet before it is sent. Its strings are shared with the pod and with other events, so that
 * a million fit into a queue.
 *
 * @param namespace the namespace of the pod; empty for an event about the node
 * @param name the name of the pod or node
 * @param fieldPath the container of the pod, or empty
 * @param suffix makes the Event's name unique
 */
record KubeletEvent(String node, String namespace, String name, String uid, String fieldPath, EventType type,
        String reason, String message, long epochSecond, long suffix) {
    /** The approximate size of a queued event without its message. */
    private static final int BYTES = 88;

    /** Returns the approximate memory that the event retains if its message is not shared. */
    int bytes() {
        return BYTES + message.length();
    }

    /** Returns the namespace of the Event object. */
    String eventNamespace() {
        return namespace.isEmpty() ? "default" : namespace;
    }

    /** Builds the Event object. */
    ObjectNode tree() {
        ObjectNode event = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind", "Event");
        event.putObject("metadata").put("namespace", eventNamespace()).put("name",
                name + "." + Long.toHexString(suffix));
        ObjectNode about = event.putObject("involvedObject").put("apiVersion", "v1")
                .put("kind", namespace.isEmpty() ? "Node" : "Pod").put("name", name).put("uid", uid);
        if (!namespace.isEmpty()) {
            about.put("namespace", namespace);
        }
        if (!fieldPath.isEmpty()) {
            about.put("fieldPath", fieldPath);
        }
        event.put("reason", reason).put("message", message).put("type", type.text);
        event.putObject("source").put("component", "kubelet").put("host", node);
        String time = Timestamps.format(Instant.ofEpochSecond(epochSecond));
        return event.put("firstTimestamp", time).put("lastTimestamp", time).put("count", 1)
                .put("reportingComponent", "kubelet").put("reportingInstance", node);
    }
}
