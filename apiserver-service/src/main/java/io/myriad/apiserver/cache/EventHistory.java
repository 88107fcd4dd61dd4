package io.myriad.apiserver.cache;

import java.lang.invoke.VarHandle;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReferenceArray;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.storage.CachedObject;

/**
 * The recent events of a resource, numbered consecutively, in a ring buffer that grows and shrinks within its limits,
 * with some snapshots in between. The snapshot at any version in the history is reconstructed by replaying at most
 * {@link CacheLimits#checkpointEvents} events.
 *
 * <p>There is a single writer, and readers take no locks. A reader gets the event with a given number or null: every
 * event carries its number, so a slot that was overwritten is detected. Numbers continue when the history is cleared.
 */
final class EventHistory {
    /** Events with their {@link Fingerprint}s, which lie side by side so that thousands are compared in microseconds. */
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
            VarHandle.storeStoreFence(); // whoever sees this fingerprint sees that the slot's former event is gone
            fingerprints[slot] = fingerprint;
            events.setRelease(slot, event);
        }

        @Nullable
        CacheEvent at(long sequence) {
            CacheEvent event = events.getAcquire(slot(sequence));
            return event != null && event.sequence() == sequence ? event : null;
        }
    }

    private final CacheLimits limits;
    private final CacheMemory memory;
    private volatile Ring ring;
    /** The number of the oldest event; one more than {@link #last} when there is none. */
    private volatile long first = 1;
    /** The last revision that is forgotten: a watch may start from it, not from an older one. */
    private volatile long forgotten;
    /** The last event's number. Only for the writer: readers know it from the state that they read. */
    private long last;
    private long retainedBytes;
    private final ConcurrentSkipListMap<Long, CacheState> checkpoints = new ConcurrentSkipListMap<>();

    EventHistory(CacheLimits limits, CacheMemory memory) {
        this.limits = limits;
        this.memory = memory;
        this.ring = new Ring(Integer.highestOneBit(Math.max(2, limits.historyMin())));
    }

    /** The number of the next event. */
    long nextSequence() {
        return last + 1;
    }

    /** Adds an event with {@link #nextSequence}, forgetting the oldest ones where there is no room. */
    void append(CacheEvent event, long fingerprint) {
        while (last - first + 1 == ring.capacity()) {
            if (ring.capacity() < limits.historyMax()
                    && event.seconds() - oldest().seconds() < limits.historyMillis() / 1_000) {
                resize(ring.capacity() * 2);
            } else {
                forgetOldest();
            }
        }
        ring.put(event, fingerprint);
        last = event.sequence();
        retain(event.retainedBytes());
    }

    private void retain(long bytes) {
        retainedBytes += bytes;
        memory.addHistory(bytes);
    }

    /** What is kept alive for this history alone. */
    long retainedBytes() {
        return retainedBytes;
    }

    /** Forgets the oldest events until no more than {@code bytes} are kept alive for the others. */
    void shrink(long bytes) {
        while (retainedBytes > bytes && last >= first) {
            forgetOldest();
        }
    }

    /** Forgets events that are too old, and shrinks a ring that is mostly empty. */
    void trim(int nowSeconds) {
        while (last - first + 1 > limits.historyMin()
                && nowSeconds - oldest().seconds() > limits.historyMillis() / 1_000) {
            forgetOldest();
        }
        while (ring.capacity() / 2 >= Integer.highestOneBit(limits.historyMin())
                && last - first + 1 < ring.capacity() / 4) {
            resize(ring.capacity() / 2);
        }
    }

    /** Forgets everything: the cache has been filled anew at {@code revision}. */
    void clear(long revision) {
        forgotten = revision;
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

    private void forgetOldest() {
        CacheEvent event = oldest();
        forgotten = event.revision();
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

    /** The event of a number up to the last one published, or null when it is forgotten. */
    @Nullable
    CacheEvent at(long sequence) {
        return ring.at(sequence);
    }

    /**
     * The number of the first event from {@code from} on that may be about the wanted values; one more than {@code to} when there
     * is none. If {@code from} is forgotten, nothing is skipped.
     *
     * @param to the last published number
     * @param wanted a {@link Fingerprint}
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
        VarHandle.acquireFence(); // slots are reused in order: none has been if the first one still has its event
        return current.at(from) == null ? from : sequence;
    }

    /** The oldest revision that a watch may start from. */
    long oldestRevision() {
        return forgotten;
    }

    int size() {
        return (int) (last - first + 1);
    }

    int capacity() {
        return ring.capacity();
    }

    /**
     * The number of the first event after a revision; one more than {@code to} when there is none.
     *
     * @param to the last published number
     * @return 0 when events after the revision are forgotten
     */
    long firstAfter(long revision, long to) {
        long low = first;
        if (revision < forgotten) {
            return 0;
        }
        long high = to + 1;
        while (low < high) {
            long middle = (low + high) >>> 1;
            CacheEvent event = at(middle);
            if (event == null || event.revision() <= revision) {
                // A forgotten one is older than any that is not.
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return revision < forgotten ? 0 : low;
    }

    /** Keeps the state for lists of older versions, now and then. */
    void checkpoint(CacheState state) {
        Map.Entry<Long, CacheState> latest = checkpoints.lastEntry();
        if (latest == null || state.sequence() - latest.getValue().sequence() >= limits.checkpointEvents()) {
            checkpoints.put(state.revision(), state);
        }
    }

    /** Drops what could make a tree of a version before {@code revision}. */
    void forgetCheckpoints(long revision) {
        Map.Entry<Long, CacheState> floor = checkpoints.floorEntry(revision);
        if (floor != null) {
            checkpoints.headMap(floor.getKey(), false).clear();
        }
    }

    /**
     * The state at a version older than the current state's, or null when it cannot be made any more.
     *
     * @param revision any version up to the current state's
     * @param current the current state
     */
    @Nullable
    CacheState at(long revision, CacheState current) {
        Map.Entry<Long, CacheState> floor = checkpoints.floorEntry(revision);
        if (floor == null || floor.getValue().epoch() != current.epoch()) {
            return null;
        }
        CacheState state = floor.getValue();
        ObjectTree tree = state.tree();
        long sequence = state.sequence();
        while (sequence < current.sequence()) {
            CacheEvent event = at(sequence + 1);
            if (event == null) {
                return null;
            }
            if (event.revision() > revision) {
                break;
            }
            CachedObject after = event.after();
            tree = after == null
                    ? tree.without(event.object().namespace(), event.object().name())
                    : tree.with(after);
            sequence++;
        }
        return new CacheState(tree, revision, sequence, state.epoch(), true);
    }
}
