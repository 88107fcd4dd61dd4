package io.myriad.benchmarks.store;

import java.util.EnumMap;
import java.util.Map;

import io.grpc.ManagedChannel;

/** The write load of an idle cluster, in which each node renews a Lease every ten seconds. */
final class HeartbeatLoad implements Load.Run {
    private static final int RENEWAL_SECONDS = 10;
    private static final int LEASE_BYTES = 300;

    private final SteadyPuts puts;

    HeartbeatLoad(int nodes) {
        puts = new SteadyPuts(nodes / RENEWAL_SECONDS, nodes, LEASE_BYTES);
    }

    @Override
    public Map<Metric, Double> on(StoreCluster cluster) throws Exception {
        ManagedChannel channel = cluster.channel();
        try {
            double cpuBefore = cluster.processes().totalCpuSeconds();
            long end = System.nanoTime() + RENEWAL_SECONDS * 1_000_000_000L;
            Latencies latencies = puts.run(channel, () -> System.nanoTime() - end < 0);
            Map<Metric, Double> figures = new EnumMap<>(Metric.class);
            Metric.putLatencies(latencies, figures);
            figures.put(Metric.SERVER_MICROS,
                    (cluster.processes().totalCpuSeconds() - cpuBefore) * 1e6 / latencies.size());
            return figures;
        } finally {
            channel.shutdownNow();
        }
    }
}
