package io.myriad.hollow.core;

import java.util.concurrent.Future;
import java.util.function.ToIntFunction;

import tools.jackson.databind.node.ObjectNode;

/**
 * The API requests and watches of the simulated kubelets. No method blocks: responses arrive as {@link NodeInput},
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

    /**
     * Watches the pods of a node. Reports changes as {@link NodeInput.PodSeen}, and the end of the initial list as
     * {@link NodeInput.PodsListed}.
     */
    void watchPods(int node, String name);

    /** Patches a pod's status. Always responds with exactly one {@link NodeInput.PodWritten}. */
    void patchPod(int node, PodView pod, ObjectNode patch);

    /** Deletes a pod whose containers have stopped. Always responds with exactly one {@link NodeInput.PodWritten}. */
    void deletePod(int node, PodView pod);

    /**
     * Records an event about a pod.
     *
     * @param field the field path, such as {@code spec.containers{web}}, or empty for the whole pod
     */
    void podEvent(String node, PodView pod, String field, EventType type, String reason, String message);

    /** Gets an object that pods reference. Responds with {@link NodeInput.ObjectRead}. */
    void readObject(int node, ObjectName object);

    /** Runs a pod's commands on another thread. Responds with {@link NodeInput.CommandsRun} unless cancelled. */
    Future<?> runCommands(int node, String namespace, PodCommands commands);

    /** Records an event about a node. */
    void nodeEvent(String node, String uid, String reason, String message);
}
