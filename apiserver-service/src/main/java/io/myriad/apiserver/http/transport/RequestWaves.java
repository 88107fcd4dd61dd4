package io.myriad.apiserver.http.transport;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * Starts the requests of a saturated server in waves, in the order of their arrival. The scheduler of virtual threads
 * is not fair: a carrier stays with one of its queues until that is empty, so a steady flow of new requests can starve
 * others for many seconds. Between two waves, all its queues drain. Thread-safe.
 *
 * <p>The limits on connections and streams bound the number of waiting requests.
 */
final class RequestWaves implements Executor {
    /** The size of a wave, and the number of virtual threads that wait for a carrier from which requests are held back. */
    static final int WAVE_SIZE = 64;
    /** The longest time for which other virtual threads delay the next wave. */
    static final Duration MAX_PAUSE = Duration.ofMillis(50);
    private static final long POLL_MILLIS = 2;

    private final Executor virtualThreads;
    private final Executor dispatcher;
    private final LongSupplier backlog;
    private final Duration maxPause;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean dispatching;

    /**
     * @param dispatcher runs a blocking task on a platform thread
     * @param backlog the number of virtual threads that wait for a carrier
     */
    RequestWaves(Executor virtualThreads, Executor dispatcher, LongSupplier backlog, Duration maxPause) {
        this.virtualThreads = virtualThreads;
        this.dispatcher = dispatcher;
        this.backlog = backlog;
        this.maxPause = maxPause;
    }

    @Override
    public void execute(Runnable request) {
        if (!holdBack(request)) {
            virtualThreads.execute(request);
        }
    }

    /** Whether a new request would wait for a wave. */
    synchronized boolean isActive() { return dispatching; }

    private synchronized boolean holdBack(Runnable request) {
        if (!dispatching && backlog.getAsLong() >= WAVE_SIZE) {
            dispatcher.execute(this::dispatch);
            dispatching = true;
        }
        return dispatching && waiting.add(request);
    }

    private void dispatch() {
        try {
            do {
                long deadlineNanos = System.nanoTime() + maxPause.toNanos();
                while (backlog.getAsLong() > 0 && System.nanoTime() - deadlineNanos < 0) {
                    Thread.sleep(POLL_MILLIS);
                }
                start(nextWave());
            } while (continues());
        } catch (InterruptedException | RejectedExecutionException e) {
            Thread.currentThread().interrupt(); // the listener has closed its connections
        }
    }

    /** Returns when all requests of the wave have had a carrier. */
    private void start(List<Runnable> wave) throws InterruptedException {
        CountDownLatch started = new CountDownLatch(wave.size());
        wave.forEach(request -> virtualThreads.execute(() -> {
            started.countDown();
            request.run();
        }));
        started.await();
    }

    private synchronized List<Runnable> nextWave() {
        List<Runnable> wave = new ArrayList<>();
        while (wave.size() < WAVE_SIZE && !waiting.isEmpty()) {
            wave.add(waiting.remove());
        }
        return wave;
    }

    private synchronized boolean continues() {
        dispatching = !waiting.isEmpty();
        return dispatching;
    }
}
