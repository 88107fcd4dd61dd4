package io.myriad.hollow.model;

import java.util.List;
import java.util.Map;

import io.myriad.api.value.Cidr;
import io.myriad.hollow.network.PodAddresses;
import io.myriad.hollow.network.SimulatedNetwork;

/** Builds networks for tests that run no kubelets. */
public final class TestNetworks {
    private TestNetworks() {}

    /** Returns a network with the first nodes of the default pool. */
    public static SimulatedNetwork ofDefaultNodes(int count) {
        SimulatedNetwork network = new SimulatedNetwork(10250);
        for (int i = 0; i < count; i++) {
            List<Cidr> ranges = Addresses.podRanges(List.of(), i, 110);
            network.put(i,
                    new NodeView("node-" + i, "linux", "", Map.of(), Map.of(), List.of(), Addresses.ofNode(i, ranges),
                            false, false),
                    new PodAddresses(ranges), false);
        }
        return network;
    }
}
