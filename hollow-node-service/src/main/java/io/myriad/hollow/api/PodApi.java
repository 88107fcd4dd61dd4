package io.myriad.hollow.api;

import java.util.concurrent.Future;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodCommands;
import io.myriad.hollow.model.PodView;

/**
 * The requests and watches for the pods of simulated nodes. No method blocks: responses arrive as {@link NodeInput},
 * except for Events, which are fire-and-forget.
 */
public interface PodApi {
    /**
     * Watches the pods of a node. Reports changes as {@link NodeInput.PodSeen}, and the end of the initial list as
     * {@link NodeInput.PodsListed}.
     */
    void watchPods(int node, String name);

    /** Ends the watch of a node's pods. */
    void unwatchPods(int node);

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

    /** Gets the Node, bypassing any cache. Responds with {@link NodeInput.NodeRead}. */
    void readNode(int node, String name);

    /** Runs a pod's commands on another thread. Responds with {@link NodeInput.CommandsRun} unless cancelled. */
    Future<?> runCommands(int node, PodView pod, PodCommands commands);
}
