package io.myriad.benchmarks.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

import com.google.protobuf.ByteString;

import io.myriad.store.api.Compare;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.PutRequest;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;

/**
 * The transaction that kube-apiserver uses for updates: put the key if its mod revision is unchanged, otherwise get it.
 * Each client has its own key and one request in flight.
 */
final class TransactionLoad implements Load.Run {
    private final int clients;
    private final int connections;
    private final int total;
    private final ByteString value;

    TransactionLoad(int clients, int connections, int total, int valueBytes) {
        this.clients = clients;
        this.connections = connections;
        this.total = total;
        byte[] bytes = new byte[valueBytes];
        new Random(3).nextBytes(bytes);
        this.value = ByteString.copyFrom(bytes);
    }

    @Override
    public Map<Metric, Double> on(StoreCluster cluster) throws Exception {
        AtomicInteger left = new AtomicInteger(total);
        Latencies latencies = new Latencies();
        List<Callable<Void>> each = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            each.add(new Connection(cluster.port(), i, left, latencies));
        }
        double cpuBefore = cluster.processes().totalCpuSeconds();
        long began = System.nanoTime();
        ParallelTasks.run(each);
        double seconds = (System.nanoTime() - began) / 1e9;
        Map<Metric, Double> figures = new EnumMap<>(Metric.class);
        figures.put(Metric.RATE, total / seconds);
        figures.put(Metric.SERVER_MICROS, (cluster.processes().totalCpuSeconds() - cpuBefore) * 1e6 / total);
        Metric.putLatencies(latencies, figures);
        return figures;
    }

    private TxnRequest transaction(ByteString key, long seen) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL).setModRevision(seen))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value)))
                .addFailure(RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
    }

    private static final class Client {
        private final ByteString key;
        private long seen;
        private long sentNanos;
        private boolean answered;

        Client(ByteString key) {
            this.key = key;
        }
    }

    /** A connection and the clients that share it. */
    private final class Connection implements Callable<Void>, Messages.Consumer {
        private final RawGrpcClient calls;
        private final AtomicInteger left;
        private final Latencies latencies;
        private final Map<Integer, Client> byStream = new HashMap<>();

        Connection(int port, int number, AtomicInteger left, Latencies latencies) throws IOException {
            this.calls = new RawGrpcClient(port, KVGrpc.getTxnMethod(), new Messages(this));
            this.left = left;
            this.latencies = latencies;
            for (int i = number; i < clients; i += connections) {
                send(new Client(Filler.key("/registry/pods/default/", i)));
            }
        }

        @Override
        public Void call() throws IOException {
            try (calls) {
                while (!byStream.isEmpty()) {
                    calls.read();
                }
            }
            return null;
        }

        private void send(Client client) throws IOException {
            if (left.getAndDecrement() > 0) {
                client.answered = false;
                client.sentNanos = System.nanoTime();
                int stream = calls.begin();
                byStream.put(stream, client);
                calls.send(stream, transaction(client.key, client.seen).toByteArray(), true);
            }
        }

        @Override
        public void message(int stream, ByteBuffer message) throws IOException {
            Client client = Objects.requireNonNull(byStream.get(stream));
            latencies.add(System.nanoTime() - client.sentNanos);
            client.answered = true;
            TxnResponse answer = TxnResponse.parseFrom(message);
            if (answer.getSucceeded()) {
                client.seen = answer.getHeader().getRevision();
            } else if (client.seen == 0) {
                client.seen = answer.getResponses(0).getResponseRange().getKvs(0).getModRevision();
            } else {
                throw new IllegalStateException("somebody else wrote " + client.key.toStringUtf8());
            }
        }

        @Override
        public void end(int stream) throws IOException {
            Client client = Objects.requireNonNull(byStream.remove(stream));
            if (!client.answered) {
                throw new IllegalStateException("a transaction failed");
            }
            send(client);
        }
    }
}
