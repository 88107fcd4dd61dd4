package io.myriad.store.server.maintenance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.failpoint.Failpoint;
import io.myriad.store.page.PageFile;
import io.myriad.store.state.StateCheckpoint;

/**
 * Defragments the page file online: moves the last pages of the file into free ones, a step at a time, at a limited
 * number of bytes per second. It starts when much of the file is free, or on a Defragment request, which returns when
 * there is nothing more to gain.
 */
public final class Defragmentation implements AutoCloseable {

    /**
     * Number of pages moved per step. Each step is a page file transaction with fsyncs on the same disk as the Raft
     * log.
     */
    static final int PAGES_PER_STEP = 128;

    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Logger log = LoggerFactory.getLogger(Defragmentation.class);

    private final StateCheckpoint checkpoint;
    private final long bytesPerSecond;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition asked = lock.newCondition();
    private final Thread thread = Thread.ofPlatform().name("store-defragmentation").daemon().unstarted(this::run);
    /** Callbacks of pending Defragment requests; guarded by the lock. */
    private final List<Runnable> waiting = new ArrayList<>();
    private volatile boolean closed;
    private volatile long movedPages;

    /** @param bytesPerSecond the rate limit; 0 to defragment only on request, without a limit */
    public Defragmentation(StateCheckpoint checkpoint, long bytesPerSecond) {
        this.checkpoint = checkpoint;
        this.bytesPerSecond = bytesPerSecond;
    }

    public void start() {
        thread.start();
    }

    /** Defragments the file as far as possible and then calls back. Thread-safe. */
    public void request(Runnable done) {
        lock.lock();
        try {
            if (!closed) {
                waiting.add(done);
                asked.signal();
                return;
            }
        } finally {
            lock.unlock();
        }
        done.run();
    }

    /** Pages moved so far. */
    public long movedPages() {
        return movedPages;
    }

    private void run() {
        long restNanos = POLL_NANOS;
        while (!closed) {
            List<Runnable> askers = await(restNanos);
            restNanos = POLL_NANOS;
            try {
                if (!askers.isEmpty() || bytesPerSecond > 0 && checkpoint.isSparse()) {
                    Failpoint.DEFRAG_BEFORE_COPY.hit();
                    int moved = checkpoint.moveTail(PAGES_PER_STEP);
                    movedPages += moved;
                    if (moved > 0) {
                        restNanos = bytesPerSecond == 0
                                ? 0
                                : moved * (TimeUnit.SECONDS.toNanos(1) * PageFile.PAGE_BYTES / bytesPerSecond);
                    } else {
                        finish(askers);
                    }
                }
            } catch (IOException | RuntimeException | Error e) {
                if (!closed) {
                    log.warn("Defragmentation failed: {}", e.toString());
                }
                finish(askers);
            }
        }
        finish(await(0));
    }

    /** Sleeps for the given time, or until a request arrives if none was pending; returns the pending requests. */
    private List<Runnable> await(long nanos) {
        lock.lock();
        try {
            int known = waiting.size();
            for (long left = nanos; left > 0 && !closed && (known > 0 || waiting.isEmpty());) {
                left = asked.awaitNanos(left);
            }
            return List.copyOf(waiting);
        } catch (InterruptedException e) {
            closed = true;
            return List.copyOf(waiting);
        } finally {
            lock.unlock();
        }
    }

    private void finish(List<Runnable> askers) {
        lock.lock();
        try {
            waiting.subList(0, askers.size()).clear();
        } finally {
            lock.unlock();
        }
        askers.forEach(Runnable::run);
    }

    /** Stops after the current step. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            asked.signal();
        } finally {
            lock.unlock();
        }
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
