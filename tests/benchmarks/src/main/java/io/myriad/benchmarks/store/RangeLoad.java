package io.myriad.benchmarks.store;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.RangeRequest;

/**
 * Reads 100,000 keys of 1 kB in one range. The client only counts bytes, because decoding would take longer than
 * serving them.
 */
final class RangeLoad {
    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 1024;
    private static final int REQUESTS = 10;
    private static final String PREFIX = "list/";

    /** Names of the stores that have already been filled. */
    private final Set<String> filled = new HashSet<>();

    private static final class Counter implements RawGrpcClient.Receiver {
        private long bytes;
        private int ended;

        @Override
        public void data(int stream, ByteBuffer part) {
            bytes += part.remaining();
        }

        @Override
        public void end(int stream) {
            ended++;
        }
    }

    Map<Metric, Double> unary(StoreCluster cluster) throws Exception {
        return run(cluster, KVGrpc.getRangeMethod());
    }

    Map<Metric, Double> stream(StoreCluster cluster) throws Exception {
        return run(cluster, KVGrpc.getRangeStreamMethod());
    }

    private Map<Metric, Double> run(StoreCluster cluster, MethodDescriptor<?, ?> method) throws Exception {
        if (filled.add(cluster.endpoints())) {
            ManagedChannel channel = cluster.channel();
            try {
                Filler.fill(channel, PREFIX, KEYS, VALUE_BYTES);
            } finally {
                channel.shutdownNow();
            }
        }
        byte[] request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(PREFIX))
                .setRangeEnd(ByteString.copyFromUtf8("list0")).build().toByteArray();
        Counter counter = new Counter();
        try (RawGrpcClient calls = new RawGrpcClient(cluster.port(), method, counter)) {
            Processes processes = cluster.processes();
            processes.resetPeaks();
            long residentBefore = processes.totalMemory().now();
            double cpuBefore = processes.totalCpuSeconds();
            long began = System.nanoTime();
            for (int i = 0; i < REQUESTS; i++) {
                calls.call(request);
                while (counter.ended <= i) {
                    calls.read();
                }
            }
            double seconds = (System.nanoTime() - began) / 1e9;
            if (counter.bytes < (long) REQUESTS * KEYS * VALUE_BYTES) {
                throw new IllegalStateException("only " + counter.bytes + " bytes came");
            }
            Map<Metric, Double> figures = new EnumMap<>(Metric.class);
            figures.put(Metric.MEGABYTES_PER_SECOND, counter.bytes / 1e6 / seconds);
            figures.put(Metric.SERVER_MICROS, (processes.totalCpuSeconds() - cpuBefore) * 1e6 / REQUESTS);
            figures.put(Metric.EXTRA_MEMORY, (double) (processes.totalMemory().peak() - residentBefore));
            return figures;
        }
    }
}
