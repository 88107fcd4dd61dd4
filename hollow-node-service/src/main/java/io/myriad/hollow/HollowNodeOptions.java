package io.myriad.hollow;

import io.myriad.control.client.ClientConnection;
import io.myriad.control.serving.Serving;
import io.myriad.hollow.core.NodeProfile;

/**
 * The validated settings of the simulated nodes. To change the number of nodes, the process is restarted with another
 * {@code --nodes}: it adopts existing nodes with their running pods and registers new ones. Nodes beyond the number
 * stop reporting, like machines that were switched off, until their Node objects are deleted.
 *
 * @param separateConnections whether each node has a connection of its own
 * @param profile the properties that all nodes share
 * @param serving the port of the kubelet API; 0 disables it
 */
public record HollowNodeOptions(ClientConnection api, boolean separateConnections, int nodes, NodeProfile profile,
        BehaviorFile behavior, Serving serving) {}
