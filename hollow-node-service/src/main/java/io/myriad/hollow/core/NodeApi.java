package io.myriad.hollow.core;

import java.util.concurrent.Future;
import java.util.function.ToIntFunction;

import tools.jackson.databind.node.ObjectNode;

/**
 * What kubelets write to the API, and the watch that feeds them. No call waits: answers come as {@link NodeInput}, except
 * that nobody waits for events.
 */
public interface NodeApi {
    /**
     * Creates the Node, or reads it if it exists and adds {@linkplain NodeObjects#missing what it lacks};
     * {@link NodeInput.Registered} follows.
     */
    void register(int node, String name, ObjectNode body);

    /**
     * Follows the conditions of all nodes; {@link NodeInput.StatusDiffers} follow.
     *
     * @param numbers the number of the node with a name, or -1 for one that is none of these
     */
    void watchNodes(ToIntFunction<String> numbers);

    /** Patches the Node's status; {@link NodeInput.StatusWritten} follows. */
    void patchNode(int node, String name, ObjectNode patch);

    /** Creates the node's lease from JSON; {@link NodeInput.LeaseWritten} follows. */
    void createLease(int node, byte[] lease);

    /** Replaces the node's lease by a protobuf message; {@link NodeInput.LeaseWritten} follows. */
    void renewLease(int node, String name, byte[] lease);

    /** Reads the node's lease; {@link NodeInput.LeaseWritten} follows. */
    void readLease(int node, String name);

    /** Follows the pods of a node; {@link NodeInput.PodSeen} follow, and one {@link NodeInput.PodsListed}. */
    void watchPods(int node, String name);

    /** Patches a pod's status; one {@link NodeInput.PodWritten} follows, whatever happens. */
    void patchPod(int node, PodView pod, ObjectNode patch);

    /** Removes a pod whose containers are gone; one {@link NodeInput.PodWritten} follows, whatever happens. */
    void deletePod(int node, PodView pod);

    /**
     * Records an event about a pod.
     *
     * @param field of the pod, such as {@code spec.containers{web}}, or empty for the pod as a whole
     */
    void podEvent(String node, PodView pod, String field, EventType type, String reason, String message);

    /** Looks for an object that pods refer to; {@link NodeInput.ObjectRead} follows. */
    void readObject(int node, ObjectName object);

    /** Runs the commands of a pod on another thread; {@link NodeInput.CommandsRun} follows unless they are cancelled. */
    Future<?> runCommands(int node, String namespace, PodCommands commands);

    /** Records an event about a node. */
    void nodeEvent(String node, String uid, String reason, String message);
}
