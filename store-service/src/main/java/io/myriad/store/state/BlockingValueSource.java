package io.myriad.store.state;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.mvcc.ValueSource;
import io.myriad.store.value.ValueStoreUnavailableException;

/**
 * Reads values that are not in memory. The outcome of a log entry may depend on them and must be the same on all
 * members, so the apply thread waits while the value store is unavailable. All other threads get the error.
 */
final class BlockingValueSource implements ValueSource {

    private static final Logger log = LoggerFactory.getLogger(BlockingValueSource.class);
    private static final long PAUSE_MILLIS = 500;

    private final ValueSource source;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable Thread applying;

    BlockingValueSource(ValueSource source) {
        this.source = source;
    }

    /** Marks the calling thread as the apply thread. */
    void applying() {
        if (applying != Thread.currentThread()) {
            applying = Thread.currentThread();
        }
    }

    @Override
    public byte[][] read(long[] modRevisions, int[] subRevisions) throws IOException {
        String reported = null;
        while (true) {
            try {
                byte[][] values = source.read(modRevisions, subRevisions);
                if (reported != null) {
                    log.info("Value store is available again, applying entries");
                }
                return values;
            } catch (ValueStoreUnavailableException e) {
                if (applying != Thread.currentThread() || hasEnded()) {
                    throw e;
                }
                String problem = String.valueOf(e.getMessage());
                if (!problem.equals(reported)) {
                    log.warn("Failed to read a value, not applying entries until the value store is available: {}",
                            problem);
                    reported = problem;
                }
            }
        }
    }

    /** Waits briefly; returns whether {@link #end} has been called. */
    private boolean hasEnded() {
        try {
            return ended.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Makes current and future reads fail instead of waiting for the value store. */
    void end() {
        ended.countDown();
    }
}
