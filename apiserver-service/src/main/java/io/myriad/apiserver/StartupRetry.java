package io.myriad.apiserver;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StatusException;

/**
 * Waits for the steps of startup that use the store. A slow step has no time limit, because a restart would only repeat
 * the work on a machine that is already overloaded. Startup fails only if the store was never reached.
 */
final class StartupRetry {
    private static final Logger log = LoggerFactory.getLogger(StartupRetry.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

    private final Duration limit;
    private final Duration reportInterval;
    private final BooleanSupplier reachable;
    private boolean reached;

    /**
     * @param limit the time for reaching the store
     * @param reachable tries to reach the store; may block
     */
    StartupRetry(Duration limit, BooleanSupplier reachable) {
        this.limit = limit;
        this.reportInterval = limit.compareTo(REPORT_INTERVAL) < 0 && limit.isPositive() ? limit : REPORT_INTERVAL;
        this.reachable = reachable;
    }

    /** Waits for an initial sync from the store. */
    void await(Future<?> filled, String what) {
        long start = System.nanoTime();
        while (true) {
            try {
                filled.get(reportInterval.toNanos(), TimeUnit.NANOSECONDS);
                reached = true;
                return;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while reading " + what, e);
            } catch (TimeoutException e) {
                keepWaiting(start, "reading " + what);
            } catch (ExecutionException e) {
                throw new IllegalStateException("failed to read " + what + " from the store: "
                        + (e.getCause() == null ? e : e.getCause()).getMessage()
                        + "; check the store's log and --encryption-provider-config", e);
            }
        }
    }

    /** Repeats the creation of objects until it succeeds, or is rejected for a reason that waiting does not remove. */
    void create(Runnable action, String what) {
        long start = System.nanoTime();
        long reported = start;
        while (true) {
            try {
                action.run();
                reached = true;
                return;
            } catch (StatusException e) {
                if (e.status().code() < 500 && e.status().code() != 429) {
                    throw new IllegalStateException("failed to create " + what + ": " + e.getMessage()
                            + "; correct the object if it is in --bootstrap-objects, or the flag or admission"
                            + " configuration that rejects it", e);
                }
                if (System.nanoTime() - reported >= reportInterval.toNanos()) {
                    keepWaiting(start, "creating " + what + " (" + e.getMessage() + ")");
                    reported = System.nanoTime();
                }
            }
            try {
                Thread.sleep(RETRY_INTERVAL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while creating " + what, e);
            }
        }
    }

    private void keepWaiting(long startNanos, String activity) {
        reached = reached || reachable.getAsBoolean();
        Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
        if (!reached && waited.compareTo(limit) >= 0) {
            throw new IllegalStateException("the store was not reached within " + limit.toSeconds()
                    + " seconds: check that it runs and that --etcd-servers, --etcd-cafile and --etcd-certfile are"
                    + " right, or raise --storage-initialization-timeout");
        }
        log.warn("Not ready after {} s, still {}: {}", waited.toSeconds(), activity,
                reached ? "the store or this machine is slow" : "the store has not been reached yet");
    }
}
