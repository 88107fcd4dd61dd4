package io.myriad.hollow.server;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.command.ObjectSource;

/** The API reads that the kubelet server needs. Calls block. Thread-safe. */
public interface PodReader extends ObjectSource {
    /** Returns a pod on one of this process's nodes, or null. */
    @Nullable
    ObjectNode pod(String namespace, String name);

    /** Returns all pods of a node. */
    List<ObjectNode> pods(String node);

    /** Returns a Node, or null if it does not exist. */
    @Nullable
    ObjectNode node(String name);
}
