package io.myriad.store.server.maintenance;

import java.util.Queue;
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

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final Logger LOG = LoggerFactory.getLogger(CompactionBatches.class);

    private final IntPredicate removal;
    private final CompactionPace pace;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final Thread thread = Thread.ofPlatform().name("store-compaction").daemon().unstarted(this::run);
    private volatile boolean closed;

    /** @param removal removes a batch of so many versions at most; returns whether more can go now */
    public CompactionBatches(IntPredicate removal, CompactionPace pace) {
        this.removal = removal;
        this.pace = pace;
    }

    public void start() {
        thread.start();
    }

    /** Calls back when all is removed that can go now. Any thread. */
    public void request(Runnable done) {
        waiting.add(done);
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!closed) {
            // Later requests may include compactions that this batch does not know of.
            int asked = waiting.size();
            boolean more = false;
            try {
                more = removal.test(pace.batchVersions());
            } catch (RuntimeException | Error e) {
                LOG.error("Failed to remove compacted versions", e);
            }
            for (; !more && asked > 0; asked--) {
                waiting.remove().run();
            }
            LockSupport.parkNanos(this, more ? pace.restNanos() : LOOK_NANOS);
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
