package io.myriad.apiserver.informer;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.wait.Backoff;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.Selection;
import io.myriad.apiserver.storage.WatchCursor;

/**
 * An informer inside the API server: lists and watches a resource and passes every change to a handler, in order for
 * each object. The handler is called by one virtual thread and needs no locks. After a broken watch the informer
 * lists again and reports objects that disappeared in the meantime. If the handler fails for an object, the others
 * are still delivered, and that one is retried with backoff.
 */
public final class LocalInformer implements AutoCloseable {
    /** Receives objects. Called by one thread at a time. */
    public interface Handler {
        /** The object was added or changed, or seen again after a new list. */
        void changed(CachedObject object);

        /** The object was deleted. */
        void removed(String namespace, String name);

        /** The object exists, but its content is unknown. By default, the handler keeps the last readable version. */
        default void unreadable(CachedObject.Unreadable object) {}

        /** Returns a handler that runs the same callback for every add, update and delete. */
        static Handler ofAny(Runnable onChange) {
            return new Handler() {
                @Override
                public void changed(CachedObject object) {
                    onChange.run();
                }

                @Override
                public void removed(String namespace, String name) {
                    onChange.run();
                }

                @Override
                public void unreadable(CachedObject.Unreadable object) {
                    onChange.run();
                }
            };
        }
    }

    private record Key(String namespace, String name) {
        @Override
        public String toString() {
            return namespace.isEmpty() ? name : namespace + "/" + name;
        }
    }

    private static final Logger log = LoggerFactory.getLogger(LocalInformer.class);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);
    private static final Backoff HANDLER_BACKOFF = new Backoff(RETRY_PAUSE.toMillis(), 60_000);
    static final Selection EVERYTHING = new Selection("", LabelSelector.parse(""), FieldSelector.parse(""), true);
    private static final Set<LocalInformer> RUNNING = ConcurrentHashMap.newKeySet();

    private final String resource;
    private final ObjectStorage storage;
    private final Handler handler;
    private final Semaphore ready = new Semaphore(0);
    private final CompletableFuture<Void> synced = new CompletableFuture<>();
    /** Each completes when a later poll finds no event. */
    private final Queue<CompletableFuture<Void>> barriers = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private final Set<Key> known = new HashSet<>();
    /** The latest notification of each object for which the handler has failed. */
    private final Map<Key, Isolated.Step> failed = new HashMap<>();
    private int retries;
    private long retryAtNanos;
    private volatile boolean closed;

    /**
     * @param resource the resource name, for the thread name and the log
     * @param storage the storage to list and watch
     * @param handler the event handler
     */
    public LocalInformer(String resource, ObjectStorage storage, Handler handler) {
        this.resource = resource;
        this.storage = storage;
        this.handler = handler;
        this.thread = Thread.ofVirtual().name("local-informer-" + resource).unstarted(this::run);
    }

    /** Starts the informer in the background. */
    public LocalInformer start() {
        RUNNING.add(this);
        thread.start();
        return this;
    }

    /** Completes when the handler has seen every object that existed at the start. */
    public CompletableFuture<Void> synced() {
        return synced;
    }

    /**
     * Completes when all informers of this JVM have handled the events that their watch caches have now. The server of
     * the test library waits for this, so that new roles and webhooks apply to the next request.
     */
    public static CompletableFuture<Void> allDrained() {
        return CompletableFuture.allOf(RUNNING.stream().map(LocalInformer::drained).toArray(CompletableFuture[]::new));
    }

    CompletableFuture<Void> drained() {
        CompletableFuture<Void> barrier = new CompletableFuture<>();
        barriers.add(barrier);
        ready.release();
        return closed ? CompletableFuture.completedFuture(null) : barrier;
    }

    private void run() {
        while (!closed) {
            Isolated.run(log, "list or watch " + resource + ", retrying", () -> follow(list()));
            if (!closed) {
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    private long list() {
        ObjectStorage.ListResult list = storage
                .list(new ObjectStorage.ListQuery(EVERYTHING, "0", ObjectStorage.VersionMatch.UNSET, 0, ""));
        Set<Key> gone = new HashSet<>(known);
        for (CachedObject object : list.items()) {
            gone.remove(new Key(object.namespace(), object.name()));
            changed(object);
        }
        for (Key key : gone) {
            removed(key.namespace(), key.name());
        }
        synced.complete(null);
        return list.resourceVersion();
    }

    private void follow(long resourceVersion) {
        ObjectStorage.WatchQuery query = new ObjectStorage.WatchQuery(EVERYTHING, Long.toString(resourceVersion), null,
                false);
        try (WatchCursor cursor = storage.watch(query, ready::release)) {
            while (!closed) {
                retryIfDue();
                boolean awaited = !barriers.isEmpty();
                WatchCursor.Event event = cursor.poll();
                if (event == null && awaited) {
                    barriers.remove().complete(null);
                } else if (event == null) {
                    ready.tryAcquire(failed.isEmpty() ? Long.MAX_VALUE : retryAtNanos - System.nanoTime(),
                            TimeUnit.NANOSECONDS);
                    ready.drainPermits();
                } else if (!handle(event)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            closed = true;
        }
    }

    private boolean handle(WatchCursor.Event event) {
        @Nullable
        CachedObject object = event.object();
        switch (event.type()) {
            case ADDED, MODIFIED -> {
                if (object != null) {
                    changed(object);
                }
            }
            case DELETED -> {
                if (object != null) {
                    removed(object.namespace(), object.name());
                }
            }
            case BOOKMARK -> {}
            case ERROR -> {
                return false;
            }
        }
        return true;
    }

    private void changed(CachedObject object) {
        Key key = new Key(object.namespace(), object.name());
        known.add(key);
        deliver(key, object instanceof CachedObject.Unreadable unreadable
                ? () -> handler.unreadable(unreadable)
                : () -> handler.changed(object));
    }

    private void removed(String namespace, String name) {
        Key key = new Key(namespace, name);
        known.remove(key);
        deliver(key, () -> handler.removed(namespace, name));
    }

    private void deliver(Key key, Isolated.Step notification) {
        if (closed || Isolated.run(log, "process " + resource + " " + key + ", retrying", notification)) {
            failed.remove(key);
        } else if (failed.put(key, notification) == null) {
            retries = 0;
            retryAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(HANDLER_BACKOFF.delayMillis(retries));
        }
    }

    private void retryIfDue() {
        if (!failed.isEmpty() && System.nanoTime() - retryAtNanos >= 0) {
            Map.copyOf(failed).forEach(this::deliver);
            retries++;
            retryAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(HANDLER_BACKOFF.delayMillis(retries));
        }
    }

    @Override
    public void close() {
        closed = true;
        RUNNING.remove(this);
        barriers.forEach(barrier -> barrier.complete(null));
        thread.interrupt();
    }
}
