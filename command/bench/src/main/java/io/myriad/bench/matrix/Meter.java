package io.myriad.bench.matrix;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.Latencies;
import io.myriad.terminal.UserError;

/** Sends the request of a cell to one server in rounds, and measures the server's CPU time and the latencies. */
final class Meter {

    private static final Duration WARM_UP_ROUND = Duration.ofSeconds(1);
    /** A round has at most this many times the requests of the previous one. */
    private static final int MAX_GROWTH = 30;

    private final Operation operation;
    private final Runnable settle;
    private final ClusterProcesses processes;
    private final int maxRequests;
    private final Latencies latencies = new Latencies();
    private int requests = Operation.CLIENTS;
    private double perSecond;

    /** @param settle waits for the work that the server does after its responses */
    Meter(Operation operation, Runnable settle, ClusterProcesses processes, int maxRequests) {
        this.operation = operation;
        this.settle = settle;
        this.processes = processes;
        this.maxRequests = maxRequests;
    }

    /** Runs rounds for about this time, including their preparation. The first has one request for each client. */
    void warmUp(Duration duration) throws InterruptedException {
        long startNanos = System.nanoTime();
        round(WARM_UP_ROUND);
        do {
            round(WARM_UP_ROUND);
        } while (System.nanoTime() - startNanos < duration.toNanos());
        latencies.reset();
    }

    /** Sends as many requests as fit into a duration at the previous rate. Returns the CPU milliseconds of each. */
    double round(Duration duration) throws InterruptedException {
        requests = Math.clamp(Math.round(perSecond * duration.toMillis() / 1e3), Operation.CLIENTS,
                Math.clamp(maxRequests, Operation.CLIENTS, requests * MAX_GROWTH));
        operation.before(requests);
        settle.run();
        long cpuMillis = processes.cpuMillis();
        long startNanos = System.nanoTime();
        sendAll();
        perSecond = requests * 1e9 / (System.nanoTime() - startNanos);
        settle.run();
        double cost = (double) (processes.cpuMillis() - cpuMillis) / requests;
        operation.after(requests);
        return cost;
    }

    private void sendAll() throws InterruptedException {
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> client : clients.invokeAll(IntStream.range(0, Operation.CLIENTS)
                    .<Callable<Integer>>mapToObj(first -> () -> sendFrom(first)).toList())) {
                if (client.state() == Future.State.FAILED) {
                    throw new UserError(Figure.reason(client.exceptionNow()), client.exceptionNow());
                }
            }
        }
    }

    private int sendFrom(int first) throws InterruptedException {
        for (int number = first; number < requests; number += Operation.CLIENTS) {
            long startNanos = System.nanoTime();
            operation.send(number);
            latencies.add(System.nanoTime() - startNanos);
        }
        return first;
    }

    /** Returns the 99th percentile of all rounds since the warm-up, in milliseconds. */
    double p99() {
        return latencies.millis(99);
    }
}
