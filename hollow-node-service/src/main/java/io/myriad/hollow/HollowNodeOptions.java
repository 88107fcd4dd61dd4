package io.myriad.hollow;

import org.jspecify.annotations.Nullable;

import io.myriad.control.kubeconfig.ClientConnection;
import io.myriad.control.serving.Serving;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.Shard;
import io.myriad.model.pool.NodePools;

/**
 * The validated settings of the simulated nodes.
 *
 * @param separateConnections whether each node has a connection of its own
 * @param kubemark the settings of Kubemark mode, or null if it is off
 * @param pools the nodes that all shards together register
 * @param shard the share of the nodes that this process simulates
 * @param profile the properties that all nodes share
 * @param serving the port of the kubelet API; 0 disables it
 */
public record HollowNodeOptions(ClientConnection api, boolean separateConnections,
        @Nullable KubemarkOptions kubemark, NodePools pools, Shard shard, NodeProfile profile, BehaviorFile behavior,
        Serving serving) {}
