package io.myriad.hollow.node;

import java.time.Instant;

import io.myriad.hollow.api.NodeApi;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.network.AddressBook;
import io.myriad.hollow.network.SimulatedNetwork;
import io.myriad.hollow.pod.KubeletContext;
import io.myriad.hollow.time.TimingWheel;

/**
 * Dependencies shared by the parts of all simulated kubelets that manage Nodes and Leases.
 *
 * @param pods the dependencies of the parts that manage pods
 */
record NodeContext(KubeletContext pods, NodeApi api, NodeRegistrar registrar, AddressBook addresses,
        SimulatedNetwork network, NodeStateReader reader) {
    NodeProfile profile() {
        return pods.profile();
    }

    TimingWheel wheel() {
        return pods.wheel();
    }

    Instant now() {
        return pods.clock().instant();
    }

    /** Returns the delay before a failed request is retried. */
    long retryMillis() {
        return retryMillis(pods);
    }

    static long retryMillis(KubeletContext context) {
        return context.jittered(1_000, 0.5);
    }
}
