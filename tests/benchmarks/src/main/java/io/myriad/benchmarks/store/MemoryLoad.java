package io.myriad.benchmarks.store;

import java.util.EnumMap;
import java.util.Map;

import io.grpc.ManagedChannel;

/** Fills a store with keys of 1 kB and restarts it; measures its memory and the time until it serves reads. */
final class MemoryLoad implements Load.Run {
    private static final int VALUE_BYTES = 1024;

    private final int keys;

    MemoryLoad(int keys) {
        this.keys = keys;
    }

    @Override
    public Map<Metric, Double> on(StoreCluster cluster) throws Exception {
        ManagedChannel channel = cluster.channel();
        try {
            Filler.fill(channel, "memory/", keys, VALUE_BYTES);
        } finally {
            channel.shutdownNow();
        }
        System.err.printf("   %-8s %d keys written: %d MiB resident%n", cluster.name(), keys,
                cluster.processes().totalMemory().now());
        Map<Metric, Double> figures = new EnumMap<>(Metric.class);
        figures.put(Metric.SECONDS, cluster.restart());
        figures.put(Metric.MEMORY, (double) cluster.processes().totalMemory().now());
        return figures;
    }
}
