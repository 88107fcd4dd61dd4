package io.myriad.hollow;

import io.myriad.api.codec.FlatEvent;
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
    static final int BYTES = 88;

    /** Returns the namespace of the Event object. */
    String eventNamespace() {
        return namespace.isEmpty() ? "default" : namespace;
    }

    /** Returns the Event object as protobuf. */
    byte[] requestBody() {
        FlatEvent.Reference about = new FlatEvent.Reference(namespace.isEmpty() ? "Node" : "Pod", namespace, name, uid,
                "v1", "", fieldPath);
        return new FlatEvent(eventNamespace(), name + "." + Long.toHexString(suffix), about, null, type.text, reason,
                message, "", "kubelet", node, epochSecond, epochSecond, 1, 0, "kubelet", node)
                .requestBody(FlatEvent.Api.CORE);
    }
}
