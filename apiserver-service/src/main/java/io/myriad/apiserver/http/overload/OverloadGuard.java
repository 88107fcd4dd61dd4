package io.myriad.apiserver.http.overload;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.share.Shares;

/**
 * Load shedding: above one threshold the requests of more and more flows are rejected, and above a higher one some connections are closed on each
 * measurement. Thread-safe.
 */
public final class OverloadGuard implements AutoCloseable {
    /** The threshold above which requests are rejected with 429. */
    static final Load REJECT_THRESHOLD = new Load(60, 2_000, 1_000, 92);
    /** The threshold above which connections of these flows are closed. */
    static final Load CLOSE_THRESHOLD = new Load(80, 10_000, 5_000, 97);
    private static final long INTERVAL_MILLIS = 500;
    private static final Logger log = LoggerFactory.getLogger(OverloadGuard.class);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("overload").factory());
    private final Shares shares;
    private volatile Load load = Load.NONE;

    public OverloadGuard(Shares shares) {
        this.shares = shares;
    }

    /**
     * Starts measuring periodically.
     *
     * @param buffersPercent see {@link Load}
     * @param queue the queueing delay of the request threads
     * @param loops the queueing delay of each event loop
     * @param heapPercent see {@link Load}
     * @param closing called after each measurement at which connections must be shed
     */
    public void start(IntSupplier buffersPercent, QueueDelayProbe queue, List<QueueDelayProbe> loops,
            IntSupplier heapPercent,
            Runnable closing) {
        timer.scheduleWithFixedDelay(() -> Isolated.run(log, "measure the load", () -> {
            queue.probe();
            loops.forEach(QueueDelayProbe::probe);
            measured(new Load(buffersPercent.getAsInt(), queue.millis(),
                    loops.stream().mapToLong(QueueDelayProbe::millis).max().orElse(0), heapPercent.getAsInt()));
            if (load.exceeds(CLOSE_THRESHOLD)) {
                closing.run();
            }
        }), INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    void measured(Load now) {
        Load before = load;
        load = now;
        if (now.exceeds(REJECT_THRESHOLD)) {
            shares.shedMore();
        } else {
            shares.shedNone();
        }
        if (now.exceeds(CLOSE_THRESHOLD) && !before.exceeds(CLOSE_THRESHOLD)) {
            log.warn("Overloaded, closing connections: {}", now);
        } else if (now.exceeds(REJECT_THRESHOLD) && !before.exceeds(REJECT_THRESHOLD)) {
            log.warn("Overloaded, rejecting requests: {}", now);
        } else if (before.exceeds(REJECT_THRESHOLD) && !now.exceeds(REJECT_THRESHOLD)) {
            log.info("No longer overloaded, accepting requests");
        }
    }

    public Load load() {
        return load;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
