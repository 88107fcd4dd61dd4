package io.myriad.store.server.maintenance;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.server.options.CompactionPace;

/**
 * Removes compacted versions in the background, a batch at a time with a pause after each. Versions that watchers or
 * the next checkpoint still need are retried several times a second.
 */
public final class CompactionBatches implements AutoCloseable {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final Logger log = LoggerFactory.getLogger(CompactionBatches.class);

    private final IntPredicate removal;
    private final CompactionPace pace;
    private final Queue<CompletableFuture<Boolean>> waiting = new ConcurrentLinkedQueue<>();
    private final Thread thread = Thread.ofPlatform().name("store-compaction").daemon().unstarted(this::run);
    private volatile boolean closed;

    /**
     * @param removal removes a batch of at most the given number of versions; returns whether more can be removed now
     */
    public CompactionBatches(IntPredicate removal, CompactionPace pace) {
        this.removal = removal;
        this.pace = pace;
    }

    public void start() {
        thread.start();
    }

    /**
     * Returns a future that is true when all versions that can be removed now have been removed, and false if a batch
     * has failed. Thread-safe.
     */
    public CompletableFuture<Boolean> request() {
        CompletableFuture<Boolean> removed = new CompletableFuture<>();
        waiting.add(removed);
        LockSupport.unpark(thread);
        return removed;
    }

    private void run() {
        while (!closed) {
            // Complete only the requests made before this batch; later ones may be for newer compactions.
            int asked = waiting.size();
            boolean more = false;
            boolean failed = false;
            try {
                more = removal.test(pace.batchVersions());
            } catch (RuntimeException | Error e) {
                log.error("Failed to remove compacted versions", e);
                failed = true;
            }
            for (; !more && asked > 0; asked--) {
                waiting.remove().complete(!failed);
            }
            LockSupport.parkNanos(this, more ? pace.restNanos() : POLL_NANOS);
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
