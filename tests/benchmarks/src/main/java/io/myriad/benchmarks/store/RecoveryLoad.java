package io.myriad.benchmarks.store;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.grpc.ManagedChannel;

/**
 * Fills a cluster with values of the size of pods while its last member is stopped. Measures the time from that
 * member's start until it serves linearizable reads, and then stops and starts it once more.
 */
final class RecoveryLoad implements Load.Run {

    /** Makes both stores drop their logs, so that the member needs a snapshot. */
    static final List<String> SHORT_LOG = List.of("--snapshot-count=100", "--snapshot-catchup-entries=10");
    static final int VALUE_BYTES = 15_000;
    /** The part of a value that is its own. A production pod has this size in the page file. */
    static final int OWN_BYTES_OF_A_POD = 1_300;
    /** Few enough that no request times out on a slow machine. */
    private static final int KEYS_AT_A_TIME = 400;

    private final long keys;
    private final int ownBytes;

    RecoveryLoad(int gigabytes, int ownBytes) {
        this.ownBytes = ownBytes;
        this.keys = gigabytes * 1_000_000_000L / VALUE_BYTES;
    }

    @Override
    public Map<Metric, Double> on(StoreCluster cluster) throws Exception {
        cluster.stopLast();
        ManagedChannel channel = cluster.channel();
        try {
            for (long step = 0; step * KEYS_AT_A_TIME < keys; step++) {
                Filler.fill(channel, "recovery/" + step + "/", KEYS_AT_A_TIME, VALUE_BYTES, ownBytes);
            }
        } finally {
            channel.shutdownNow();
        }
        Map<Metric, Double> figures = new EnumMap<>(Metric.class);
        figures.put(Metric.SECONDS, cluster.startLast());
        figures.put(Metric.STOP_SECONDS, cluster.stopLast());
        figures.put(Metric.RESTART_SECONDS, cluster.startLast());
        return figures;
    }
}
