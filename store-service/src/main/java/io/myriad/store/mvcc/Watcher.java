package io.myriad.store.mvcc;

import java.util.Arrays;

/**
 * A watcher: its key range and its position in the history ({@link #nextRevision}). It buffers no events. Used only by
 * the watch agent's thread.
 */
public final class Watcher {

    private static final KeyVersion[] NONE = new KeyVersion[0];

    private final long id;
    private final Spec spec;
    final WatchAgent.Stream stream;
    /** The first revision that was not delivered. */
    long nextRevision;
    /** Whether the watcher receives new events as they are dispatched. An unsynced watcher reads from the history. */
    boolean synced;
    /** Whether something was sent since the last progress notification was due. */
    boolean sentSinceProgress;
    boolean gone;

    private KeyVersion[] collected = NONE;
    private int collectedCount;

    /**
     * The options of a watch request.
     *
     * @param startRevision the first revision to deliver; 0 to start after the current one
     */
    public record Spec(KeyRange keys, long startRevision, boolean progressNotify, boolean withoutPuts,
            boolean withoutDeletes, boolean previous, boolean fragment) {

        boolean wants(KeyVersion event) {
            return event.isTombstone() ? !withoutDeletes : !withoutPuts;
        }
    }

    Watcher(long id, Spec spec, WatchAgent.Stream stream) {
        this.id = id;
        this.spec = spec;
        this.stream = stream;
    }

    public long id() {
        return id;
    }

    public Spec spec() {
        return spec;
    }

    /** Adds an event to the pending response; returns true if it is the first. */
    boolean collect(KeyVersion event) {
        if (collectedCount == collected.length) {
            collected = Arrays.copyOf(collected, Math.max(4, collectedCount * 2));
        }
        collected[collectedCount++] = event;
        return collectedCount == 1;
    }

    boolean hasCollected() {
        return collectedCount > 0;
    }

    /** Returns the revision of the first pending event, or {@code fallback} if there is none. */
    long firstCollected(long fallback) {
        return collectedCount == 0 ? fallback : collected[0].modRevision();
    }

    /** Sends the pending events. Throws {@link CompactedException} if their values were compacted. */
    void flush(long revision) {
        KeyVersion[] events = collected;
        int count = collectedCount;
        drop();
        sentSinceProgress = true;
        KeyVersion.load(events, count);
        stream.sink.events(this, events, count, revision);
    }

    /** Discards the pending events. They can be read from the history again. */
    void drop() {
        collected = NONE;
        collectedCount = 0;
    }
}
