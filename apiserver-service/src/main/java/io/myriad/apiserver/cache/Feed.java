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
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.KeyValueStore.Change;
import io.myriad.apiserver.storage.StorageStatus;
import io.myriad.apiserver.storage.StoredKind;

/**
 * The single watch on the store that feeds all watch caches, and the thread that updates them.
 *
 * <p>One watch for all resources delivers events in the order of revisions, so each event tells every cache how
 * current it is. A read that needs revision n waits for the event of n, whatever its resource; a progress
 * notification is only requested if n was written outside the watched keys. The cost is looking at the keys of
 * resources that nobody has asked for.
 *
 * <p>The head advances after the caches have published all events up to it, so a reader that reads the head first and
 * then a snapshot sees everything up to that head.
 *
 * <p>When events were lost, because the store compacted them during an outage or was restored from a backup, all
 * caches are reinitialized.
 */
final class Feed implements AutoCloseable {
    /** A part of the keys. Called on the writer thread. */
    interface Target {
        CacheCore core();

        /** Revisions are missing: the objects must be read again when the feed is {@link Feed#live}. */
        void lost();
    }

    private static final Logger LOG = LoggerFactory.getLogger(Feed.class);
    private static final long CONNECT_MIN_MILLIS = 50;
    private static final long CONNECT_MAX_MILLIS = 2_000;
    /** How long a read waits for the event before it asks for progress, and then before it asks again. */
    private static final long FIRST_PROGRESS_MILLIS = 5;
    private static final long NEXT_PROGRESS_MILLIS = 50;
    /** The shortest time between two requests for progress, however many reads wait. */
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
    private KeyValueStore.@Nullable Watch watch;
    /** The newest value that was received. */
    private @Nullable Change lastPut;

    /** By the key's part behind the root, up to and including its first or second slash. */
    private final Map<String, Target> targets = new HashMap<>();
    private final List<CacheCore> touched = new ArrayList<>();
    private long trimmedNanos = System.nanoTime();
    private long progressAskedNanos = trimmedNanos;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private volatile int waiting;

    /**
     * A feed that is not connected yet.
     *
     * @param root what all keys start with, slash included
     * @param memory what the caches may take
     */
    Feed(KeyValueStore store, String root, CacheMemory memory) {
        this.store = store;
        this.root = root;
        this.memory = memory;
        this.writer = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("store-feed").factory());
    }

    /** What the caches may take. */
    CacheMemory memory() {
        return memory;
    }

    /** Runs tasks on the writer thread; after {@link #close} it drops them. */
    Executor writer() {
        return task -> {
            try {
                writer.execute(task);
            } catch (RejectedExecutionException ignored) {
                LOG.debug("Dropped a task, the feed is closed");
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

    /** Asks the store until it answers; null when this is closed before. */
    private <T> @Nullable T retrying(String purpose, Supplier<T> question) {
        long waitMillis = CONNECT_MIN_MILLIS;
        while (!closed) {
            try {
                return question.get();
            } catch (StatusException failure) {
                LOG.warn("Failed to {} the store, retrying in {} ms: {}", purpose, waitMillis,
                        failure.getMessage());
            }
            try {
                Thread.sleep(waitMillis);
            } catch (InterruptedException interrupted) {
                return null;
            }
            waitMillis = Math.min(2 * waitMillis, CONNECT_MAX_MILLIS);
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
        live.complete(null);
    }

    /** Finds out in the background whether the store still has the history that the caches are made of. */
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

    /** Completes when changes are being received; replaced when they are lost. */
    CompletableFuture<Void> live() {
        return live;
    }

    /** Adds a part of the keys. */
    void add(Target target) {
        writer().execute(() -> targets.put(routeOf(target.core().kind()), target));
    }

    /** Removes a part of the keys. */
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
            advance(complete);
            for (int i = 0; i < touched.size(); i++) {
                touched.get(i).wake();
            }
            trim();
        } catch (RuntimeException | Error broken) {
            LOG.error("Failed to apply events up to revision {} (head {}), reinitializing all watch caches", complete,
                    head, broken);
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
            // The resource whose history takes most forgets first: those with few or small changes keep theirs.
            targets.values().stream().map(target -> target.core().history())
                    .max(Comparator.comparingLong(EventHistory::retainedBytes))
                    .ifPresent(largest -> largest.shrink(largest.retainedBytes() - excess));
        }
        long now = System.nanoTime();
        if (now - trimmedNanos > TRIM_NANOS) {
            trimmedNanos = now;
            targets.values().forEach(target -> target.core().trim(compactedRevision));
        }
    }

    private void lost(String why) {
        LOG.warn("Lost events after revision {}, reinitializing all watch caches: {}", head, why);
        if (watch != null) {
            watch.close();
            watch = null;
        }
        lastPut = null;
        compactedRevision = 0; // a restored store may have been compacted less; the next read tells
        if (live.isDone()) {
            live = new CompletableFuture<>();
        }
        targets.values().forEach(target -> {
            target.core().lost();
            target.lost();
        });
        start();
    }

    /** The revision up to which everything has been received and published. */
    long head() {
        return head;
    }

    /** The revision below which the store's history is known to be compacted. */
    long compactedRevision() {
        return compactedRevision;
    }

    /** The store's current revision, read from a quorum. */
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

    /** Notes how far the history has been compacted. */
    void compacted(long revision) {
        if (revision > compactedRevision) {
            compactedRevision = revision;
        }
    }

    /**
     * Waits until everything up to a revision has been received.
     *
     * @return false when the time is over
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
                    writer().execute(this::askForProgress);
                    sliceMillis = NEXT_PROGRESS_MILLIS;
                }
            }
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            waiting--;
            lock.unlock();
        }
    }

    private void askForProgress() {
        long now = System.nanoTime();
        if (watch != null && now - progressAskedNanos > PROGRESS_PAUSE_NANOS) {
            progressAskedNanos = now;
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
