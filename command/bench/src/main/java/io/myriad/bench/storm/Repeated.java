package io.myriad.bench.storm;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

import io.myriad.api.StatusException;
import io.myriad.bench.Figure;
import io.myriad.bench.Latencies;
import io.myriad.bench.ServiceLevel;
import io.myriad.control.client.TransportException;

/** A request that is sent at an interval and timed, however long earlier ones take. Closing waits for all. */
final class Repeated implements AutoCloseable {
    private final Latencies latencies = new Latencies();
    private final LongAdder failures = new LongAdder();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Thread timer;

    /** @param request gets the number of earlier requests */
    Repeated(Duration interval, LongConsumer request) {
        timer = Thread.startVirtualThread(() -> {
            try {
                long count = 0;
                do {
                    long number = count++;
                    threads.execute(() -> time(request, number));
                } while (!stopped.await(interval.toNanos(), TimeUnit.NANOSECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void time(LongConsumer request, long number) {
        long startNanos = System.nanoTime();
        try {
            request.accept(number);
        } catch (StatusException | TransportException e) {
            failures.increment();
        }
        latencies.add(System.nanoTime() - startNanos);
    }

    long count() {
        return latencies.count();
    }

    List<Figure> figures(String name) {
        return List.of(new Figure(name + ", p99", latencies.millis(99), Figure.Unit.MILLIS, ServiceLevel.WRITE),
                Figure.of(name + ", failed", (double) failures.sum(), Figure.Unit.FAILURES));
    }

    @Override
    public void close() throws InterruptedException {
        stopped.countDown();
        timer.join();
        threads.close();
    }
}
