package io.myriad.store.server.concurrency;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.myriad.store.mvcc.KeyRange;
import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.mvcc.WatchAgent;
import io.myriad.store.mvcc.WatchSink;
import io.myriad.store.mvcc.Watcher;

/**
 * A blocking watch on this member. At most {@link #MAX_WAITING} events are buffered; the watcher reads further events
 * from the history.
 */
final class KeyWatch implements AutoCloseable {

    /** Number of buffered events at which the watch stops receiving more. */
    static final int MAX_WAITING = 64;

    private final CompletableFuture<Void> cancelled;
    private final WatchAgent.Stream stream;
    private final Deque<Change> waiting = new ArrayDeque<>();
    private CompletableFuture<Void> arrival = new CompletableFuture<>();
    private boolean ended;

    /**
     * A watch event.
     *
     * @param version the new version of the key; a tombstone for a delete
     * @param revision the revision of the watch response that contained the event
     */
    record Change(KeyVersion version, long revision) {}

    KeyWatch(WatchAgent agent, KeyRange keys, long fromRevision, CompletableFuture<Void> cancelled) {
        this.cancelled = cancelled;
        this.stream = agent.open(new Sink());
        stream.create(0, new Watcher.Spec(keys, fromRevision, false, false, false, false, false));
    }

    /**
     * Waits for the next change. Returns null if the history was compacted and the keys must be read again. Throws
     * {@link CancellationException} when the client has disconnected.
     */
    @Nullable
    Change next() {
        while (true) {
            CompletableFuture<Void> more;
            synchronized (this) {
                Change change = waiting.poll();
                if (change != null) {
                    if (waiting.isEmpty()) {
                        stream.ready();
                    }
                    return change;
                }
                if (ended) {
                    return null;
                }
                more = arrival;
            }
            CompletableFuture.anyOf(more, cancelled).join();
            if (!more.isDone()) {
                throw new CancellationException();
            }
        }
    }

    private synchronized void end() {
        ended = true;
        arrival.complete(null);
    }

    private synchronized void add(KeyVersion[] events, int count, long revision) {
        for (int i = 0; i < count; i++) {
            waiting.add(new Change(events[i], revision));
        }
        arrival.complete(null);
        arrival = new CompletableFuture<>();
    }

    @Override
    public void close() {
        stream.close();
    }

    /** Receives events on the watch agent's thread. */
    private final class Sink implements WatchSink {
        @Override
        public boolean isReady() {
            synchronized (KeyWatch.this) {
                return waiting.size() < MAX_WAITING;
            }
        }

        @Override
        public void created(long watchId, long revision) {}

        @Override
        public void refused(String reason, long revision) {
            end();
        }

        @Override
        public void cancelled(long watchId, long revision) {
            end();
        }

        @Override
        public void compacted(long watchId, long compactedRevision, long revision) {
            end();
        }

        @Override
        public void progress(long watchId, long revision) {}

        @Override
        public void events(Watcher watcher, KeyVersion[] events, int count, long revision) {
            add(events, count, revision);
        }
    }
}
