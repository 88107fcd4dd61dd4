package io.myriad.apiserver.cache;

import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReferenceArray;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.storage.CachedObject;

/**
 * The recent events of a resource, numbered consecutively, in a ring buffer that grows and shrinks within its limits,
 * with some snapshots in between. The snapshot at any version in the history is reconstructed by undoing at most
 * {@link CacheLimits#checkpointEvents} events.
 *
 * <p>There is a single writer, and readers take no locks. A reader gets the event with a given number or null: every
 * event carries its number, so a slot that was overwritten is detected. Numbers continue when the history is cleared.
 */
final class EventHistory {
    /** The ring buffer. {@link Fingerprint}s are in a separate array, so that thousands are scanned in microseconds. */
    private static final class Ring {
        final AtomicReferenceArray<CacheEvent> events;
        final long[] fingerprints;

        Ring(int capacity) {
            events = new AtomicReferenceArray<>(capacity);
            fingerprints = new long[capacity];
        }

        int capacity() {
            return fingerprints.length;
        }

        int slot(long sequence) {
            return (int) sequence & fingerprints.length - 1;
        }

        void put(CacheEvent event, long fingerprint) {
            int slot = slot(event.sequence());
            VarHandle.storeStoreFence(); // a reader that sees the new fingerprint must also see that the old event was evicted
            fingerprints[slot] = fingerprint;
            events.setRelease(slot, event);
        }

        @Nullable
        CacheEvent at(long sequence) {
            CacheEvent event = events.getAcquire(slot(sequence));
            return event != null && event.sequence() == sequence ? event : null;
        }
    }

    /** The time after a page in which the next is expected; longer than a request waits for its turn by default. */
    static final int HOLD_SECONDS = 20;
    private static final int MAX_HELD_REVISIONS = 1_024;

    private final CacheLimits limits;
    private final CacheMemory memory;
    private volatile Ring ring;
    /** The sequence number of the oldest event; {@link #last} + 1 if the history is empty. */
    private volatile long first = 1;
    /** The revision of the last evicted event, which is the oldest revision that a watch can start from. */
    private volatile long evictedRevision;
    /** The sequence number of the newest event. Writer thread only: readers take it from their snapshot. */
    private long last;
    private long retainedBytes;
    private final ConcurrentSkipListMap<Long, CacheState> checkpoints = new ConcurrentSkipListMap<>();
    /** The revisions of the paginated and streaming lists in progress, each with the time of its latest progress. */
    private final ConcurrentSkipListMap<Long, Integer> held = new ConcurrentSkipListMap<>();

    EventHistory(CacheLimits limits, CacheMemory memory) {
        this.limits = limits;
        this.memory = memory;
        this.ring = new Ring(Integer.highestOneBit(Math.max(2, limits.historyMin())));
    }

    long nextSequence() {
        return last + 1;
    }

    /** Appends an event numbered {@link #nextSequence}, evicting the oldest events if the buffer is full. */
    void append(CacheEvent event, long fingerprint) {
        while (last - first + 1 == ring.capacity()) {
            if (ring.capacity() < limits.historyMax()
                    && (event.seconds() - oldest().seconds() < limits.historyMillis() / 1_000 || isOldestHeld())) {
                resize(ring.capacity() * 2);
            } else {
                evictOldest();
            }
        }
        ring.put(event, fingerprint);
        last = event.sequence();
        retain(event.retainedBytes());
    }

    /**
     * Keeps the events after a revision from expiring until the next part of its list is due. The limits on their number
     * and bytes still apply. Thread-safe.
     */
    void hold(long revision, int nowSeconds) {
        held.put(revision, nowSeconds);
        if (held.size() > MAX_HELD_REVISIONS) {
            held.pollLastEntry();
        }
    }

    private boolean isOldestHeld() { return held.lowerKey(oldest().revision()) != null; }

    private void retain(long bytes) {
        retainedBytes += bytes;
        memory.addHistory(bytes);
    }

    /** Returns the number of bytes that are retained only by this history. */
    long retainedBytes() {
        return retainedBytes;
    }

    /** Evicts the oldest events until the history retains at most {@code bytes}. */
    void shrink(long bytes) {
        while (retainedBytes > bytes && last >= first) {
            evictOldest();
        }
    }

    /** Evicts expired events, and shrinks the ring buffer if it is mostly empty. */
    void trim(int nowSeconds) {
        held.entrySet()
                .removeIf(list -> list.getKey() < evictedRevision || nowSeconds - list.getValue() > HOLD_SECONDS);
        while (last - first + 1 > limits.historyMin()
                && nowSeconds - oldest().seconds() > limits.historyMillis() / 1_000 && !isOldestHeld()) {
            evictOldest();
        }
        while (ring.capacity() / 2 >= Integer.highestOneBit(limits.historyMin())
                && last - first + 1 < ring.capacity() / 4) {
            resize(ring.capacity() / 2);
        }
    }

    /** Discards all events after the cache was reinitialized at {@code revision}. */
    void clear(long revision) {
        evictedRevision = revision;
        first = last + 1;
        retain(-retainedBytes);
        checkpoints.clear();
        ring = new Ring(Integer.highestOneBit(Math.max(2, limits.historyMin())));
    }

    private CacheEvent oldest() {
        CacheEvent event = ring.at(first);
        if (event == null) {
            throw new IllegalStateException("event " + first + " of " + last + " is missing");
        }
        return event;
    }

    private void evictOldest() {
        CacheEvent event = oldest();
        evictedRevision = event.revision();
        retain(-event.retainedBytes());
        ring.events.setRelease(ring.slot(first), null);
        first = event.sequence() + 1;
        while (!checkpoints.isEmpty() && checkpoints.firstEntry().getValue().sequence() < event.sequence()) {
            checkpoints.pollFirstEntry();
        }
    }

    private void resize(int capacity) {
        Ring resized = new Ring(capacity);
        for (long sequence = first; sequence <= last; sequence++) {
            int slot = ring.slot(sequence);
            resized.put(ring.events.getPlain(slot), ring.fingerprints[slot]);
        }
        ring = resized;
    }

    /** Returns the published event with this sequence number, or null if it has been evicted. */
    @Nullable
    CacheEvent at(long sequence) {
        return ring.at(sequence);
    }

    /**
     * Returns the sequence number of the first event at or after {@code from} whose fingerprint may match, or
     * {@code to + 1} if there is none. Nothing is skipped if {@code from} has been evicted.
     *
     * @param to the last published sequence number
     * @param wanted the {@link Fingerprint} to match
     */
    long skipOthers(long from, long to, long wanted) {
        Ring current = ring;
        if (to - from >= current.capacity()) {
            return from;
        }
        long sequence = from;
        while (sequence <= to && !Fingerprint.mayContain(current.fingerprints[current.slot(sequence)], wanted)) {
            sequence++;
        }
        VarHandle.acquireFence(); // slots are overwritten in order: if the first still holds its event, so do all later ones
        return current.at(from) == null ? from : sequence;
    }

    /** Returns the oldest revision that a watch may start from. */
    long oldestRevision() {
        return evictedRevision;
    }

    int size() {
        return (int) (last - first + 1);
    }

    int capacity() {
        return ring.capacity();
    }

    /**
     * Returns the sequence number of the first event after a revision, or {@code to + 1} if there is none.
     *
     * @param to the last published sequence number
     * @return 0 if events after the revision have been evicted
     */
    long firstAfter(long revision, long to) {
        long low = first;
        if (revision < evictedRevision) {
            return 0;
        }
        long high = to + 1;
        while (low < high) {
            long middle = (low + high) >>> 1;
            CacheEvent event = at(middle);
            if (event == null || event.revision() <= revision) {
                // Evicted events are older than all retained ones, so search the upper half.
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return revision < evictedRevision ? 0 : low;
    }

    /** Periodically retains a snapshot, to serve lists at older resource versions. */
    void checkpoint(CacheState state) {
        Map.Entry<Long, CacheState> latest = checkpoints.lastEntry();
        if (latest == null || state.sequence() - latest.getValue().sequence() >= limits.checkpointEvents()) {
            checkpoints.put(state.revision(), state);
        }
    }

    /**
     * Reconstructs the snapshot at an older revision from the next newer one, so that it needs no older event than a
     * watch from that revision does. Returns null if the history no longer covers it.
     *
     * @param revision a revision up to that of {@code current}
     * @param current the current snapshot. The result is invalid if the history has been cleared since
     */
    @Nullable
    CacheState at(long revision, CacheState current) {
        Map.Entry<Long, CacheState> ceiling = checkpoints.ceilingEntry(revision);
        CacheState newer = ceiling == null ? current : ceiling.getValue();
        long firstUndone = firstAfter(revision, newer.sequence());
        if (firstUndone == 0) {
            return null;
        }
        ObjectTree tree = newer.tree();
        for (long sequence = newer.sequence(); sequence >= firstUndone; sequence--) {
            CacheEvent event = at(sequence);
            if (event == null) {
                return null;
            }
            CachedObject before = event.before();
            tree = before == null ? tree.without(event.object().namespace(), event.object().name()) : tree.with(before);
        }
        return new CacheState(tree, revision, firstUndone - 1, current.epoch(), true);
    }
}
