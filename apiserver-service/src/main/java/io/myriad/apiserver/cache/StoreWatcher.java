package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StatusException;
import io.myriad.api.wait.Backoff;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.KeyValueStore.Change;
import io.myriad.apiserver.storage.StorageStatus;
import io.myriad.apiserver.storage.StoredKind;

/**
 * The single watch on the store that feeds all watch caches, and the writer thread that updates them.
 *
 * <p>One watch for all resources delivers events in revision order, so each event tells every cache how current it is.
 * A read that needs revision n waits for the event of n, whatever its resource; a progress notification is only
 * requested if n was written outside the watched keys. The cost is that events of uncached resources are received and
 * discarded.
 *
 * <p>The head revision advances after the caches have published all events up to it, so a reader that reads the head
 * first and then a snapshot sees everything up to that head.
 *
 * <p>When events were lost, because the store compacted them during an outage or was restored from a backup, all caches
 * are reinitialized.
 */
final class StoreWatcher implements AutoCloseable {
    /** A watch cache that receives the events under one key prefix. Called on the writer thread. */
    interface Target {
        CacheCore core();

        /** Invalidates the cache, which must relist once the watch is {@link StoreWatcher#live} again. */
        void eventsLost();
    }

    private static final Logger log = LoggerFactory.getLogger(StoreWatcher.class);
    private static final Backoff CONNECT_BACKOFF = new Backoff(50, 2_000);
    /** How long a read waits before it requests a progress notification, and then between further requests. */
    private static final long FIRST_PROGRESS_MILLIS = 5;
    private static final long NEXT_PROGRESS_MILLIS = 50;
    /** The minimum interval between progress requests, regardless of the number of waiting reads. */
    private static final long PROGRESS_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long TRIM_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final KeyValueStore store;
    private final String root;
    private final CacheMemory memory;
    private final ExecutorService writer;
    private volatile long head;
    private volatile long compactedRevision;
    private volatile boolean closed;
    private volatile CompletableFuture<Void> live = new CompletableFuture<>();
    private volatile KeyValueStore.@Nullable Watch watch;
    /** The last put event received. */
    private @Nullable Change lastPut;

    /** Caches by key prefix relative to the root, up to and including the first or second slash. */
    private final Map<String, Target> targets = new HashMap<>();
    private final List<CacheCore> touched = new ArrayList<>();
    private long trimmedNanos = System.nanoTime();
    private long progressRequestedNanos = trimmedNanos;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private volatile int waiting;

    /**
     * @param root the prefix of all keys, with a trailing slash
     * @param memory the memory budget shared by the caches
     */
    StoreWatcher(KeyValueStore store, String root, CacheMemory memory) {
        this.store = store;
        this.root = root;
        this.memory = memory;
        this.writer = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("store-feed").factory());
    }

    CacheMemory memory() {
        return memory;
    }

    /** Returns an executor for the writer thread, which drops tasks after {@link #close}. */
    Executor writer() {
        return task -> {
            try {
                writer.execute(task);
            } catch (RejectedExecutionException e) {
                log.debug("Dropped a task, the feed is closed");
            }
        };
    }

    /** Connects in the background, trying until it succeeds. */
    void start() {
        Thread.ofVirtual().name("store-feed-connect").start(this::connect);
    }

    private void connect() {
        Long revision = retrying("watch", () -> store.revisions().revision());
        if (revision != null) {
            writer().execute(() -> begin(revision));
        }
    }

    /** Retries a store request until it succeeds. Returns null if this watcher is closed first. */
    private <T> @Nullable T retrying(String purpose, Supplier<T> question) {
        long waitMillis = CONNECT_BACKOFF.initialMillis();
        while (!closed) {
            try {
                return question.get();
            } catch (StatusException e) {
                log.warn("Failed to {} the store, retrying in {} ms: {}", purpose, waitMillis,
                        e.getMessage());
            }
            try {
                Thread.sleep(waitMillis);
            } catch (InterruptedException e) {
                return null;
            }
            waitMillis = CONNECT_BACKOFF.nextMillis(waitMillis);
        }
        return null;
    }

    private void begin(long revision) {
        if (closed) {
            return;
        }
        head = revision;
        KeyValueStore.Watch[] opened = new KeyValueStore.Watch[1];
        opened[0] = store.watch(root, StoredKind.end(root), revision + 1, writer(), new KeyValueStore.Listener() {
            @Override
            public void changes(List<Change> changes, long complete) {
                if (watch == opened[0]) {
                    receive(changes, complete);
                }
            }

            @Override
            public void progress(long upTo) {
                if (watch == opened[0]) {
                    advance(upTo);
                }
            }

            @Override
            public void resumed() {
                if (watch == opened[0]) {
                    compareHistory(opened[0]);
                }
            }

            @Override
            public void compacted() {
                if (watch == opened[0]) {
                    lost("missed events were compacted");
                }
            }
        });
        watch = opened[0];
        opened[0].monitor();
        live.complete(null);
    }

    /** Checks in the background that the store was not restored to a history that diverges from the caches. */
    private void compareHistory(KeyValueStore.Watch resumed) {
        HistoryMark mark = new HistoryMark(head, lastPut);
        Thread.ofVirtual().name("store-feed-compare").start(() -> {
            String difference = retrying("read", () -> mark.difference(store));
            if (difference != null) {
                writer().execute(() -> {
                    if (watch == resumed) {
                        lost(difference);
                    }
                });
            }
        });
    }

    /** Returns a future that completes once the store watch is established. It is replaced when events are lost. */
    CompletableFuture<Void> live() {
        return live;
    }

    /** Starts routing events to a cache. */
    void add(Target target) {
        writer().execute(() -> targets.put(routeOf(target.core().kind()), target));
    }

    /** Stops routing events to a cache. */
    void remove(Target target) {
        writer().execute(() -> targets.remove(routeOf(target.core().kind()), target));
    }

    private String routeOf(StoredKind kind) {
        return kind.prefix().substring(root.length());
    }

    private @Nullable Target route(String key) {
        int first = key.indexOf('/', root.length());
        if (first < 0) {
            return null;
        }
        Target target = targets.get(key.substring(root.length(), first + 1));
        if (target == null) {
            int second = key.indexOf('/', first + 1);
            target = second < 0 ? null : targets.get(key.substring(root.length(), second + 1));
        }
        return target;
    }

    private void receive(List<Change> changes, long complete) {
        try {
            for (int i = 0; i < changes.size(); i++) {
                Target target = route(changes.get(i).key());
                if (target != null && target.core().receive(changes.get(i))) {
                    touched.add(target.core());
                }
            }
            if (!changes.isEmpty() && changes.getLast().value() != null) {
                lastPut = changes.getLast();
            }
            for (int i = 0; i < touched.size(); i++) {
                touched.get(i).publish(complete);
            }
            trim();
            advance(complete);
            for (int i = 0; i < touched.size(); i++) {
                touched.get(i).wake();
            }
        } catch (RuntimeException | Error e) {
            log.error("Failed to apply events up to revision {} (head {}), reinitializing all watch caches", complete,
                    head, e);
            lost("failed to apply an event");
        } finally {
            touched.clear();
        }
    }

    private void advance(long revision) {
        if (revision > head) {
            head = revision;
        }
        if (waiting > 0) {
            lock.lock();
            try {
                advanced.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    private void trim() {
        long excess = memory.historyExcess();
        if (excess > 0) {
            // Evict from the largest history first, so that resources with few or small changes keep theirs.
            targets.values().stream().map(target -> target.core().history())
                    .max(Comparator.comparingLong(EventHistory::retainedBytes))
                    .ifPresent(largest -> largest.shrink(largest.retainedBytes() - excess));
        }
        long now = System.nanoTime();
        if (now - trimmedNanos > TRIM_NANOS) {
            trimmedNanos = now;
            targets.values().forEach(target -> target.core().trim());
        }
    }

    private void lost(String reason) {
        log.warn("Lost events after revision {}, reinitializing all watch caches: {}", head, reason);
        if (watch != null) {
            watch.close();
            watch = null;
        }
        lastPut = null;
        compactedRevision = 0; // a restored store may have a lower compaction revision; the next read updates it
        if (live.isDone()) {
            live = new CompletableFuture<>();
        }
        targets.values().forEach(Target::eventsLost);
        start();
    }

    /** Whether the caches may have been missing changes for several seconds. Thread-safe. */
    boolean isStale() {
        KeyValueStore.Watch open = watch;
        return open != null && open.isStale();
    }

    /** Returns the revision up to which all events have been received and published. */
    long head() {
        return head;
    }

    /** Returns the revision below which the store's history is known to be compacted. */
    long compactedRevision() {
        return compactedRevision;
    }

    /** Returns the store's current revision, read from a quorum. */
    long currentRevision() {
        long before = head;
        KeyValueStore.Revisions now = store.revisions();
        if (now.compactedRevision() > compactedRevision) {
            compactedRevision = now.compactedRevision();
        }
        if (now.revision() < before) {
            CompletableFuture<Void> told = new CompletableFuture<>();
            writer().execute(() -> {
                if (watch != null && head >= before) {
                    lost("the revision of the store went backwards from " + before + " to " + now.revision());
                }
                told.complete(null);
            });
            told.completeOnTimeout(null, NEXT_PROGRESS_MILLIS, TimeUnit.MILLISECONDS).join();
            throw StorageStatus.unavailable("its revision went backwards, reinitializing the watch caches");
        }
        return now.revision();
    }

    /** Records the store's compaction revision. */
    void compacted(long revision) {
        if (revision > compactedRevision) {
            compactedRevision = revision;
        }
    }

    /**
     * Waits until all events up to a revision have been received.
     *
     * @return false on timeout
     */
    boolean await(long revision, long timeoutMillis) {
        if (head >= revision) {
            return true;
        }
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        long sliceMillis = FIRST_PROGRESS_MILLIS;
        lock.lock();
        waiting++;
        try {
            while (head < revision) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                long slice = Math.min(left, TimeUnit.MILLISECONDS.toNanos(sliceMillis));
                if (advanced.awaitNanos(slice) <= 0) {
                    writer().execute(this::requestProgress);
                    sliceMillis = NEXT_PROGRESS_MILLIS;
                }
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            waiting--;
            lock.unlock();
        }
    }

    private void requestProgress() {
        long now = System.nanoTime();
        if (watch != null && now - progressRequestedNanos > PROGRESS_PAUSE_NANOS) {
            progressRequestedNanos = now;
            watch.requestProgress();
        }
    }

    @Override
    public void close() {
        closed = true;
        writer().execute(() -> {
            if (watch != null) {
                watch.close();
            }
            targets.values().forEach(target -> target.core().close());
        });
        writer.shutdown();
    }
}
