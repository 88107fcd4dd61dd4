package io.myriad.hollow.core;

import java.util.function.ToIntFunction;

import tools.jackson.databind.node.ObjectNode;

/**
 * The requests and watches for Nodes and their Leases. No method blocks: responses arrive as {@link NodeInput},
 * except for Events, which are fire-and-forget.
 */
public interface NodeApi {
    /**
     * Creates the Node or, if it exists, reads it and adds
     * {@linkplain NodeObjects#missing the missing label and taint}. Responds with {@link NodeInput.Registered}.
     */
    void register(int node, String name, ObjectNode body);

    /**
     * Watches the conditions of all nodes and reports differences as {@link NodeInput.StatusDiffers}.
     *
     * @param numbers maps a node name to its index, or to -1 if this process does not simulate the node
     */
    void watchNodes(ToIntFunction<String> numbers);

    /** Patches the Node's status. Responds with {@link NodeInput.StatusWritten}. */
    void patchNode(int node, String name, ObjectNode patch);

    /** Creates the node's Lease from JSON. Responds with {@link NodeInput.LeaseWritten}. */
    void createLease(int node, byte[] lease);

    /** Updates the node's Lease from protobuf. Responds with {@link NodeInput.LeaseWritten}. */
    void renewLease(int node, String name, byte[] lease);

    /** Gets the node's Lease. Responds with {@link NodeInput.LeaseWritten}. */
    void readLease(int node, String name);

    /** Records an event about a node. */
    void nodeEvent(String node, String uid, String reason, String message);
}
