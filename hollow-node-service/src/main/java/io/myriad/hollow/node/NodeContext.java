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
    private static final int RENEWALS_PER_LEASE_DURATION = 4;
    private static final double HEARTBEAT_WINDOW = 0.025;
    NodeProfile profile() {
        return pods.profile();
    }

    TimingWheel wheel() {
        return pods.wheel();
    }

    Instant now() {
        return pods.clock().instant();
    }

    /** Returns the interval of Lease renewals, without jitter. */
    long renewalMillis() {
        return profile().leaseDurationSeconds() * 1_000L / RENEWALS_PER_LEASE_DURATION;
    }

    /** Returns the fraction of {@link #renewalMillis} by which a heartbeat may be delayed. */
    double heartbeatWindow() {
        return profile().kubemark() ? 0 : HEARTBEAT_WINDOW;
    }

    /** Schedules a heartbeat with the others of its window, so that they share requests, log entries and fsyncs. */
    TimingWheel.Timer heartbeatAfter(long delayMillis, Runnable heartbeat) {
        return wheel().afterAtLeast(delayMillis, Math.max(1, (long) (renewalMillis() * heartbeatWindow())), heartbeat);
    }

    /** Returns the delay before a failed request is retried. */
    long retryMillis() {
        return retryMillis(pods);
    }

    static long retryMillis(KubeletContext context) {
        return context.jittered(1_000, 0.5);
    }
}
