package io.myriad.apiserver;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StatusException;

/**
 * Waits for the store and retries store operations during startup.
 *
 * @param limit the maximum time without progress
 */
record StartupRetry(Duration limit) {
    private static final Logger log = LoggerFactory.getLogger(StartupRetry.class);
    private static final long RETRY_MILLIS = 200;

    /** Waits for an initial sync from the store. */
    void await(Future<?> filled, String what) {
        try {
            filled.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while reading " + what, e);
        } catch (TimeoutException e) {
            throw new IllegalStateException(what + " not synced within " + limit.toSeconds() + " seconds");
        } catch (ExecutionException e) {
            throw new IllegalStateException("failed to read " + what, e);
        }
    }

    /**
     * Retries an action until it succeeds or stops making progress, since a loaded machine may need several attempts.
     */
    void retry(Runnable action, IntSupplier progress) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (true) {
            int before = progress.getAsInt();
            try {
                action.run();
                return;
            } catch (StatusException e) {
                if (progress.getAsInt() > before) {
                    deadline = System.nanoTime() + limit.toNanos();
                }
                boolean hopeless = e.status().code() < 500 && e.status().code() != 429;
                if (hopeless || System.nanoTime() > deadline) {
                    throw e;
                }
                log.info("Waiting for the store: {}", e.getMessage());
            }
            try {
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for the store", e);
            }
        }
    }
}
