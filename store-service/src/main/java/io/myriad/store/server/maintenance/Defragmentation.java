package io.myriad.store.server.maintenance;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.failpoint.Failpoint;
import io.myriad.store.page.PageFile;
import io.myriad.store.state.StateFile;

/**
 * Defragments the page file online: moves the last pages of the file into free ones, a step at a time, at a limited
 * number of bytes per second. It starts when much of the file is free, or on a Defragment request.
 *
 * <p>A request also removes every copy of the compacted versions: from the state, from compression dictionaries, from free
 * pages and from the log. It fails if a copy may have remained.
 */
public final class Defragmentation implements AutoCloseable {

    /**
     * Number of pages moved or erased per step. Each step has fsyncs on the same disk as the Raft log.
     */
    static final int PAGES_PER_STEP = 128;

    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Logger log = LoggerFactory.getLogger(Defragmentation.class);

    private final StateFile file;
    private final Removal removal;
    private final long bytesPerSecond;
    private final Waiter waiter = new Waiter();
    private final Thread thread = Thread.ofPlatform().name("store-defragmentation").daemon().unstarted(this::run);
    /** The result for the requests that have arrived since the last one began; guarded by this. */
    private @Nullable CompletableFuture<@Nullable Void> requested;
    private volatile long movedPages;

    /** The steps of a request that involve other parts of the member. They block. */
    public interface Removal {
        /** Writes a checkpoint without the versions that have been compacted. */
        void fromState(Waiter waiter) throws IOException;

        /** Deletes the log files with all entries written so far. */
        void fromLog(Waiter waiter) throws IOException;
    }

    /** @param bytesPerSecond the rate limit; 0 to defragment only on request, without a limit */
    public Defragmentation(StateFile file, Removal removal, long bytesPerSecond) {
        this.file = file;
        this.removal = removal;
        this.bytesPerSecond = bytesPerSecond;
    }

    public void start() {
        thread.start();
    }

    /** Defragments the file as far as possible, and removes the compacted versions from the disk. Thread-safe. */
    public synchronized CompletableFuture<@Nullable Void> request() {
        if (waiter.isClosed()) {
            return CompletableFuture.failedFuture(Waiter.stopping());
        }
        if (requested == null) {
            requested = new CompletableFuture<>();
            LockSupport.unpark(thread);
        }
        return requested;
    }

    private synchronized @Nullable CompletableFuture<@Nullable Void> takeRequests() {
        CompletableFuture<@Nullable Void> taken = requested;
        requested = null;
        return taken;
    }

    /** Pages moved so far. */
    public long movedPages() {
        return movedPages;
    }

    private void run() {
        while (!waiter.isClosed()) {
            CompletableFuture<@Nullable Void> result = takeRequests();
            try {
                if (result != null) {
                    serveRequest();
                    result.complete(null);
                } else if (bytesPerSecond == 0 || !file.isSparse() || !moveTail()) {
                    idle();
                }
            } catch (IOException | RuntimeException | Error e) {
                if (!waiter.isClosed()) {
                    log.warn("Defragmentation failed: {}", e.toString());
                }
                if (result != null) {
                    result.completeExceptionally(e);
                }
                idle();
            }
        }
        CompletableFuture<@Nullable Void> result = takeRequests();
        if (result != null) {
            result.completeExceptionally(Waiter.stopping());
        }
    }

    private void idle() {
        synchronized (this) {
            if (requested != null || waiter.isClosed()) {
                return;
            }
        }
        LockSupport.parkNanos(this, POLL_NANOS);
    }

    private void serveRequest() throws IOException {
        shrink(); // on a full disk, this makes room for the checkpoints
        removal.fromState(waiter);
        file.findObsoleteDictionaries();
        while (file.retireDictionaries()) {
            rest(PAGES_PER_STEP);
        }
        shrink();
        eraseFreePages();
        removal.fromLog(waiter);
    }

    private void shrink() throws IOException {
        while (moveTail()) {}
    }

    /** Runs one step, and returns whether it has moved anything. */
    private boolean moveTail() throws IOException {
        Failpoint.DEFRAG_BEFORE_COPY.hit();
        int moved = file.moveTail(PAGES_PER_STEP);
        movedPages += moved;
        rest(moved);
        return moved > 0;
    }

    private void eraseFreePages() throws IOException {
        int[] next = {0};
        while (next[0] != PageFile.ERASED) {
            rest(next[0] == 0 ? 0 : PAGES_PER_STEP);
            int from = next[0];
            waiter.require(() -> {
                next[0] = file.eraseFreePages(from, PAGES_PER_STEP);
                return next[0] != from;
            }, Waiter.POLL, "old pages are still being read, probably for another member");
        }
    }

    private void rest(int pages) throws IOException {
        waiter.pause(Duration.ofNanos(
                bytesPerSecond == 0
                        ? 0
                        : pages * (TimeUnit.SECONDS.toNanos(1) * PageFile.PAGE_BYTES / bytesPerSecond)));
    }

    /** Stops after the current step. The thread is not interrupted, since that would close the page file. */
    @Override
    public void close() {
        synchronized (this) {
            waiter.close();
        }
        LockSupport.unpark(thread);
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
