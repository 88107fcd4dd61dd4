package io.myriad.store.mvcc;

import java.util.ArrayDeque;

import org.jspecify.annotations.Nullable;

/**
 * Versions that compaction has not cleaned up yet, in revision order. They are held as ranges of the event history, so
 * the cost of a compaction request does not depend on how many versions it releases. For the writer thread;
 * {@link #size} is thread-safe.
 */
final class CompactedVersions {

    private record Part(EventLog.View events, long begin, long end) {}

    private final ArrayDeque<Part> parts = new ArrayDeque<>();
    /** Number of versions already consumed from the first range. */
    private long taken;
    private volatile long size;

    long size() {
        return size;
    }

    /** Adds the events from position {@code begin} (inclusive) to {@code end} (exclusive). */
    void add(EventLog.View events, long begin, long end) {
        if (begin < end) {
            parts.add(new Part(events, begin, end));
            size += end - begin;
        }
    }

    /** Returns the next version to clean up, or null if the queue is empty. */
    @Nullable
    KeyVersion peek() {
        Part first = parts.peek();
        return first == null ? null : first.events.get(first.begin + taken);
    }

    /** Removes the next version. The queue must not be empty. */
    void remove() {
        Part first = parts.element();
        taken++;
        if (first.begin + taken == first.end) {
            parts.remove();
            taken = 0;
        }
        size--;
    }
}
