package io.myriad.benchmarks.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

import com.google.protobuf.ByteString;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.PutRequest;
import io.myriad.store.api.WatchCreateRequest;
import io.myriad.store.api.WatchGrpc;
import io.myriad.store.api.WatchRequest;
import io.myriad.store.api.WatchResponse;
import io.myriad.store.api.mvcc.Event;

/**
 * Measures the latency from a put to its watch event, with many watchers on distinct prefixes and puts at a steady
 * rate.
 */
final class WatchLoad implements Load.Run {
    private final int watchers;
    private final int streams;
    private final int putsPerSecond;
    private final int puts;

    WatchLoad(int watchers, int streams, int putsPerSecond, int puts) {
        this.watchers = watchers;
        this.streams = streams;
        this.putsPerSecond = putsPerSecond;
        this.puts = puts;
    }

    @Override
    public Map<Metric, Double> on(StoreCluster cluster) throws Exception {
        Events events = new Events();
        Answers answers = new Answers();
        try (RawGrpcClient watching = new RawGrpcClient(cluster.port(), WatchGrpc.getWatchMethod(),
                new Messages(events));
                RawGrpcClient writing = new RawGrpcClient(cluster.port(), KVGrpc.getPutMethod(), answers)) {
            ParallelTasks.run(List.of(() -> {
                watch(watching);
                while (events.created < watchers) {
                    watching.read();
                }
                return null;
            }));
            double cpuBefore = cluster.processes().totalCpuSeconds();
            ParallelTasks.run(List.of(() -> {
                while (events.latencies.size() < puts) {
                    watching.read();
                }
                return null;
            }, () -> {
                while (answers.ended < puts) {
                    writing.read();
                }
                return null;
            }, () -> {
                put(writing);
                return null;
            }));
            Map<Metric, Double> figures = new EnumMap<>(Metric.class);
            Metric.putLatencies(events.latencies, figures);
            figures.put(Metric.SERVER_MICROS, (cluster.processes().totalCpuSeconds() - cpuBefore) * 1e6 / puts);
            return figures;
        }
    }

    private void watch(RawGrpcClient calls) throws IOException {
        int[] opened = new int[streams];
        for (int i = 0; i < streams; i++) {
            opened[i] = calls.begin();
        }
        for (int i = 0; i < watchers; i++) {
            ByteString prefix = Filler.key("watch/", i);
            calls.send(opened[i % streams], WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                    .setKey(prefix).setRangeEnd(prefix.concat(ByteString.copyFromUtf8("~")))).build().toByteArray(),
                    false);
        }
    }

    private void put(RawGrpcClient calls) throws IOException {
        long began = System.nanoTime();
        for (int i = 0; i < puts; i++) {
            long due = began + i * 1_000_000_000L / putsPerSecond;
            for (long wait = due - System.nanoTime(); wait > 0; wait = due - System.nanoTime()) {
                LockSupport.parkNanos(wait);
            }
            ByteString value = ByteString.copyFrom(ByteBuffer.allocate(256).putLong(0, System.nanoTime()));
            calls.call(PutRequest.newBuilder().setKey(Filler.key("watch/", (i * 7919L) % watchers)).setValue(value)
                    .build().toByteArray());
            calls.flush();
        }
    }

    private static final class Events implements Messages.Consumer {
        private final Latencies latencies = new Latencies();
        private int created;

        @Override
        public void message(int stream, ByteBuffer message) throws IOException {
            long now = System.nanoTime();
            WatchResponse answer = WatchResponse.parseFrom(message);
            if (answer.getCreated()) {
                created++;
            }
            for (Event event : answer.getEventsList()) {
                latencies.add(now - event.getKv().getValue().asReadOnlyByteBuffer().getLong());
            }
        }

        @Override
        public void end(int stream) {
            throw new IllegalStateException("a watch ended");
        }
    }

    /** Only counts the responses to puts; a failed put shows up as a missing event. */
    private static final class Answers implements RawGrpcClient.Receiver {
        private int ended;

        @Override
        public void data(int stream, ByteBuffer part) {}

        @Override
        public void end(int stream) {
            ended++;
        }
    }
}
