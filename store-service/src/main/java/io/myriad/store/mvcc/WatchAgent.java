package io.myriad.store.mvcc;

import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.failpoint.Failpoint;

/**
 * Sends events to watchers. One thread does all the work, driven by {@link #doWork}; other threads submit tasks to it.
 *
 * <p><b>Design.</b> There is one history of events ({@link EventLog}), and a watcher is a cursor into it. Each new
 * event is dispatched once, to the <em>synced</em> watchers that the {@link WatcherIndex} finds. A watcher whose client
 * is slow leaves the index and becomes <em>unsynced</em>. When its client is ready again, it reads the history from its
 * cursor in batches and rejoins the index when it has caught up. So no events are queued per watcher, slow watchers do
 * not affect others, and the apply thread only has to wake this thread.
 *
 * <p><b>Order.</b> A watcher receives every event of its range from its start revision on, exactly once, in revision
 * order, with all events of a revision together. A progress notification carries the last dispatched revision and is
 * sent only when all watchers of the stream are synced, so it never overtakes an event.
 */
public final class WatchAgent implements AutoCloseable {

    /** Maximum number of events scanned for one unsynced watcher before the next one gets its turn. */
    static final int BATCH_EVENTS = 10_000;

    /**
     * A response is sent once its key-values reach this size. It can be larger, because a revision is never split here.
     */
    static final int RESPONSE_BYTES = 1 << 20;

    private static final long LONGEST_PARK_NANOS = 1_000_000_000L;
    private static final Logger log = LoggerFactory.getLogger(WatchAgent.class);

    private final Supplier<StoreView> views;
    private final LongSupplier nanoTime;
    private final long progressIntervalNanos;
    private final Random random;
    private final WatcherIndex index;
    private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final ArrayDeque<Watcher> unsynced = new ArrayDeque<>();
    private final PriorityQueue<Stream> byProgress = new PriorityQueue<>(
            Comparator.comparingLong(stream -> stream.nextProgressNanos));
    private final List<Watcher> touched = new ArrayList<>();
    private final Thread thread;
    private StoreView view;
    private long dispatched;
    private volatile boolean parked;
    private volatile boolean closed;
    private volatile int streams;
    private volatile int watchers;
    private volatile int slowWatchers;
    private volatile long eventsSent;
    private volatile long dispatchedRevision;

    /**
     * @param views supplies the newest published view
     * @param progressIntervalNanos interval of progress notifications for idle watchers that requested them; up to 10%
     *         jitter is added
     */
    public WatchAgent(Supplier<StoreView> views, long progressIntervalNanos, LongSupplier nanoTime, Random random) {
        this.views = views;
        this.nanoTime = nanoTime;
        this.progressIntervalNanos = progressIntervalNanos;
        this.random = random;
        this.index = new WatcherIndex(random);
        this.view = views.get();
        this.dispatched = view.revision();
        this.dispatchedRevision = dispatched;
        this.thread = Thread.ofPlatform().name("store-watch").daemon().unstarted(this::run);
    }

    /** Starts the agent's thread. */
    public void start() {
        thread.start();
    }

    /**
     * Returns the last revision dispatched to watchers; compaction must leave later events in the history. Thread-safe.
     */
    public long dispatchedRevision() {
        return dispatchedRevision;
    }

    public int streams() {
        return streams;
    }

    public int watchers() {
        return watchers;
    }

    /** Returns the number of unsynced (slow) watchers. */
    public int slowWatchers() {
        return slowWatchers;
    }

    public long eventsSent() {
        return eventsSent;
    }

    /** Signals that new events were published. Thread-safe and cheap. */
    public void wake() {
        if (parked) {
            LockSupport.unpark(thread);
        }
    }

    private void submit(Runnable task) {
        tasks.add(task);
        wake();
    }

    /** Opens a watch stream. Thread-safe. */
    public Stream open(WatchSink sink) {
        Stream stream = new Stream(sink);
        submit(stream::register);
        return stream;
    }

    private void run() {
        while (!closed) {
            try {
                if (!doWork()) {
                    park();
                }
            } catch (RuntimeException | Error e) {
                log.error("Watch task failed", e);
            }
        }
    }

    private void park() {
        parked = true;
        if (tasks.isEmpty() && views.get() == view && !closed) {
            Stream next = byProgress.peek();
            long untilProgress = next == null ? LONGEST_PARK_NANOS : next.nextProgressNanos - nanoTime.getAsLong();
            LockSupport.parkNanos(this, Math.clamp(untilProgress, 1, LONGEST_PARK_NANOS));
        }
        parked = false;
    }

    /**
     * Runs one iteration: submitted tasks, new events, a batch of history for each unsynced watcher, and progress
     * notifications. For callers that do not use {@link #start}.
     *
     * @return whether more work may be ready
     */
    public boolean doWork() {
        boolean worked = false;
        for (Runnable task; (task = tasks.poll()) != null;) {
            task.run();
            worked = true;
        }
        worked |= dispatch();
        worked |= catchUp();
        notifyProgress();
        return worked;
    }

    /** Dispatches new events to the synced watchers. */
    private boolean dispatch() {
        StoreView newest = views.get();
        if (newest == view) {
            return false;
        }
        boolean replaced = newest.isOfAnotherStore(view);
        view = newest;
        if (replaced) {
            rereadAll();
        }
        EventLog.View events = newest.events();
        long position = events.positionOf(dispatched + 1);
        while (position < events.end()) {
            long bytes = 0;
            long revision = dispatched;
            while (position < events.end()) {
                KeyVersion event = events.get(position);
                if (bytes >= RESPONSE_BYTES && event.modRevision() != revision) {
                    break;
                }
                revision = event.modRevision();
                bytes += event.size();
                index.forEachWatching(event, watcher -> offer(watcher, event));
                position++;
            }
            dispatched = position == events.end() ? newest.revision() : revision;
            flushTouched();
        }
        dispatched = newest.revision();
        dispatchedRevision = dispatched;
        return true;
    }

    /**
     * Marks watchers as unsynced after a snapshot from the leader has replaced the store. The revisions in between may
     * be compacted in the snapshot, so each watcher must read the history from its own cursor.
     */
    private void rereadAll() {
        for (Stream stream : byProgress) {
            for (Watcher watcher : stream.byId.values()) {
                if (watcher.synced && watcher.nextRevision <= view.revision()) {
                    watcher.nextRevision = Math.max(watcher.nextRevision, dispatched + 1);
                    index.remove(watcher);
                    watcher.synced = false;
                    unsynced.add(watcher);
                }
            }
        }
    }

    private void offer(Watcher watcher, KeyVersion event) {
        if (event.modRevision() >= watcher.nextRevision && watcher.spec().wants(event) && watcher.collect(event)) {
            touched.add(watcher);
        }
    }

    private void flushTouched() {
        for (Watcher watcher : touched) {
            if (!watcher.synced) {
                watcher.drop();
            } else if (watcher.stream.sink.isReady()) {
                if (send(watcher, dispatched)) {
                    watcher.nextRevision = dispatched + 1;
                }
            } else {
                markUnsynced(watcher);
            }
        }
        touched.clear();
    }

    /** Sends the collected events; returns false if the watcher was canceled. */
    private boolean send(Watcher watcher, long revision) {
        eventsSent++;
        try {
            watcher.flush(revision);
            return true;
        } catch (CompactedException e) {
            watcher.stream.dropCompacted(watcher);
        } catch (UncheckedIOException e) {
            log.error("Failed to read events of a watcher, cancelling it: {}", e.toString());
            watcher.stream.forget(watcher);
            watcher.stream.sink.cancelled(watcher.id(), dispatched);
        }
        return false;
    }

    /**
     * Marks a watcher as unsynced. Its cursor stays before the unsent events, which are read from the history later.
     */
    private void markUnsynced(Watcher watcher) {
        watcher.nextRevision = Math.max(watcher.nextRevision, watcher.firstCollected(dispatched + 1));
        watcher.drop();
        index.remove(watcher);
        watcher.synced = false;
        unsynced.add(watcher);
        slowWatchers = unsynced.size();
    }

    /** Sends a batch of history to each unsynced watcher whose client is ready. */
    private boolean catchUp() {
        boolean more = false;
        for (int left = unsynced.size(); left > 0; left--) {
            Watcher watcher = unsynced.poll();
            if (watcher == null || watcher.gone) {
                continue;
            }
            Failpoint.BEFORE_SYNC_WATCHERS.hit();
            if (!watcher.stream.sink.isReady()) {
                unsynced.add(watcher);
                continue;
            }
            if (watcher.nextRevision < view.compactedRevision()) {
                watcher.stream.dropCompacted(watcher);
                continue;
            }
            boolean caughtUp = sendBatch(watcher);
            if (watcher.gone) {
                continue;
            }
            if (caughtUp) {
                watcher.synced = true;
                index.add(watcher);
                watcher.stream.answerDeferredProgress();
            } else {
                unsynced.add(watcher);
                more = true;
            }
        }
        slowWatchers = unsynced.size();
        return more;
    }

    /** Sends one batch of history; returns true if the watcher has caught up with the dispatched revision. */
    private boolean sendBatch(Watcher watcher) {
        EventLog.View events = view.events();
        long position = events.positionOf(view.unchangedUntil(watcher.spec().keys(), watcher.nextRevision));
        int examined = 0;
        long bytes = 0;
        long revision = 0;
        while (position < events.end()) {
            KeyVersion event = events.get(position);
            if (event.modRevision() > dispatched) {
                break;
            }
            if (event.modRevision() != revision && (examined >= BATCH_EVENTS || bytes >= RESPONSE_BYTES)) {
                watcher.nextRevision = event.modRevision();
                flushBatch(watcher);
                return false;
            }
            revision = event.modRevision();
            if (watcher.spec().keys().contains(event) && watcher.spec().wants(event)) {
                watcher.collect(event);
                bytes += event.size();
            }
            examined++;
            position++;
        }
        watcher.nextRevision = Math.max(watcher.nextRevision, dispatched + 1);
        flushBatch(watcher);
        return true;
    }

    private void flushBatch(Watcher watcher) {
        if (watcher.hasCollected()) {
            send(watcher, dispatched);
        }
    }

    private void notifyProgress() {
        long now = nanoTime.getAsLong();
        for (Stream stream; (stream = byProgress.peek()) != null && stream.nextProgressNanos - now <= 0;) {
            byProgress.poll();
            stream.notifyProgress();
            stream.scheduleProgress(now);
            byProgress.add(stream);
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }

    /** The watchers that share a client's stream. Its public methods may be called from any thread. */
    public final class Stream {
        final WatchSink sink;
        private final Map<Long, Watcher> byId = new HashMap<>();
        private long nextId;
        private long nextProgressNanos;
        private boolean progressDeferred;
        private boolean open = true;

        Stream(WatchSink sink) {
            this.sink = sink;
        }

        private void register() {
            streams++;
            scheduleProgress(nanoTime.getAsLong());
            byProgress.add(this);
        }

        private void scheduleProgress(long now) {
            nextProgressNanos = now + progressIntervalNanos + random.nextLong(Math.max(1, progressIntervalNanos / 10));
        }

        /** Creates a watcher; {@code requestedId} 0 lets the stream choose one. */
        public void create(long requestedId, Watcher.Spec spec) {
            submit(() -> doCreate(requestedId, spec));
        }

        /** Rejects a create request for a reason determined by the caller. */
        public void refuse(String reason) {
            submit(() -> {
                if (open) {
                    dispatch();
                    sink.refused(reason, dispatched);
                }
            });
        }

        private void doCreate(long requestedId, Watcher.Spec spec) {
            if (!open) {
                return;
            }
            dispatch();
            byte[] to = spec.keys().to();
            if (spec.startRevision() < 0) {
                sink.refused("etcdserver: mvcc: required revision has been compacted", dispatched);
                return;
            }
            if (to != null && to.length > 0 && Arrays.compareUnsigned(spec.keys().from(), to) >= 0) {
                sink.refused("mvcc: watcher range is empty", dispatched);
                return;
            }
            if (requestedId != 0 && byId.containsKey(requestedId)) {
                sink.refused("mvcc: duplicate watch ID provided on the WatchStream", dispatched);
                return;
            }
            long id = requestedId;
            if (id == 0) {
                while (byId.containsKey(nextId)) {
                    nextId++;
                }
                id = nextId++;
            }
            Watcher watcher = new Watcher(id, spec, this);
            byId.put(id, watcher);
            watchers++;
            sink.created(id, dispatched);
            if (spec.startRevision() == 0 || spec.startRevision() > dispatched) {
                watcher.nextRevision = Math.max(dispatched + 1, spec.startRevision());
                watcher.synced = true;
                index.add(watcher);
            } else {
                watcher.nextRevision = spec.startRevision();
                unsynced.add(watcher);
                slowWatchers = unsynced.size();
            }
        }

        /** Cancels a watcher; an unknown one is ignored. */
        public void cancel(long id) {
            submit(() -> {
                Watcher watcher = byId.get(id);
                if (open && watcher != null) {
                    forget(watcher);
                    sink.cancelled(id, dispatched);
                }
            });
        }

        /** Requests a progress notification for the stream. It is sent as soon as all its watchers are synced. */
        public void requestProgress() {
            submit(() -> {
                Failpoint.BEFORE_PROGRESS_IF_SYNC.hit();
                dispatch();
                progressDeferred = true;
                answerDeferredProgress();
            });
        }

        /** Signals that the client can receive more responses. */
        public void ready() {
            submit(() -> {});
        }

        /** Closes the stream and removes its watchers. */
        public void close() {
            submit(() -> {
                if (open) {
                    open = false;
                    streams--;
                    byProgress.remove(this);
                    new ArrayList<>(byId.values()).forEach(this::forget);
                }
            });
        }

        private void forget(Watcher watcher) {
            byId.remove(watcher.id());
            watcher.gone = true;
            watchers--;
            if (watcher.synced) {
                index.remove(watcher);
            } else if (unsynced.remove(watcher)) {
                slowWatchers = unsynced.size();
            }
        }

        private void dropCompacted(Watcher watcher) {
            forget(watcher);
            sink.compacted(watcher.id(), view.compactedRevision(), dispatched);
        }

        private void answerDeferredProgress() {
            if (!progressDeferred || !open) {
                return;
            }
            for (Watcher watcher : byId.values()) {
                if (!watcher.synced || watcher.spec().startRevision() > dispatched) {
                    return;
                }
            }
            progressDeferred = false;
            if (!byId.isEmpty()) {
                sink.progress(-1, dispatched);
            }
        }

        private void notifyProgress() {
            for (Watcher watcher : byId.values()) {
                if (!watcher.spec().progressNotify()) {
                    continue;
                }
                if (!watcher.sentSinceProgress && watcher.synced && watcher.spec().startRevision() <= dispatched) {
                    sink.progress(watcher.id(), dispatched);
                }
                watcher.sentSinceProgress = false;
            }
        }
    }
}
