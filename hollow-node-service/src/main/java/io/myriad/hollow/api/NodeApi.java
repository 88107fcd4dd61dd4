package io.myriad.hollow.api;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.model.Shard;

/**
 * The requests and watches for Nodes and their Leases. No method blocks: responses arrive as {@link NodeInput}, except
 * for Events, which are fire-and-forget. All patches are strategic merge patches.
 */
public interface NodeApi {
    /**
     * Watches all Nodes. Reports changes as {@link NodeInput.NodeSeen} and {@link NodeInput.NodeGone}, and the end of
     * the initial list as {@link NodeInput.NodesListed}.
     */
    void watchNodes(Shard shard);

    /** Whether stages, rather than the simulated kubelets, control the conditions of a Node. */
    boolean hasNodeStages(String name);

    /** Creates a Node. Responds with {@link NodeInput.Registered}. */
    void createNode(String name, ObjectNode manifest);

    /** Patches an existing Node in place of creating it. Responds with {@link NodeInput.Registered}. */
    void markNode(String name, ObjectNode patch);

    /** Patches the Node's metadata and spec. Responds with {@link NodeInput.NodePatched}. */
    void patchNode(int node, String name, ObjectNode patch);

    /** Patches the Node's status. Responds with {@link NodeInput.StatusWritten}. */
    void patchStatus(int node, String name, ObjectNode patch);

    /** Creates the node's Lease from JSON. Responds with {@link NodeInput.LeaseWritten}. */
    void createLease(int node, byte[] lease);

    /** Updates the node's Lease from protobuf. Responds with {@link NodeInput.LeaseWritten}. */
    void renewLease(int node, String name, byte[] lease);

    /** Gets the node's Lease. Responds with {@link NodeInput.LeaseWritten}. */
    void readLease(int node, String name);

    /** Gets the Lease of a Node that is not simulated. Responds with {@link NodeInput.LeaseChecked}. */
    void checkLease(String name);

    /** Records an event about a node. */
    void nodeEvent(String node, String uid, EventType type, String reason, String message);

    /** Records an event about a node unless one with this reason exists, whichever process has recorded it. */
    void nodeEventOnce(String node, String uid, EventType type, String reason, String message);

    /** Tells that a kubelet has started, and will send requests until {@link #closeNode}. */
    void openNode(int node, String name);

    /** Releases the connection of a kubelet that has ended, if it has its own. */
    void closeNode(int node);
}
