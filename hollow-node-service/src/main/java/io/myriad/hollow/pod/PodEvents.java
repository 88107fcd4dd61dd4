package io.myriad.hollow.pod;

import io.myriad.hollow.api.EventType;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.PodView;

/** Records the events of a node's pods. They are lost while the node is suspended. */
record PodEvents(NodePods pods, String node) {
    /** Records a Normal event about the whole pod. */
    void normal(PodView pod, String reason, String message) {
        record(pod, EventType.NORMAL, reason, message);
    }

    /** Records a Warning event about the whole pod. */
    void warning(PodView pod, String reason, String message) {
        record(pod, EventType.WARNING, reason, message);
    }

    /** Records an event about the whole pod. */
    void record(PodView pod, EventType type, String reason, String message) {
        send(pod, "", type, reason, message);
    }

    /** Records an event about a container. */
    void record(PodView pod, Container container, EventType type, String reason, String message) {
        send(pod, "spec." + container.kind().list + "{" + container.name() + "}", type, reason, message);
    }

    private void send(PodView pod, String field, EventType type, String reason, String message) {
        if (!pods.isSuspended()) {
            pods.context.api().podEvent(node, pod, field, type, reason, message);
        }
    }
}
