package io.myriad.control.queue;

import java.util.ArrayDeque;
import java.util.function.ToIntFunction;

import org.jspecify.annotations.Nullable;

/**
 * A bounded queue in which important elements, such as Warning events, are taken first and dropped last. Not
 * thread-safe.
 */
public final class SheddingQueue<T> {
    private final long capacity;
    private final ToIntFunction<T> weigher;
    private final ArrayDeque<T> important = new ArrayDeque<>(0);
    private final ArrayDeque<T> ordinary = new ArrayDeque<>(0);
    private long weight;

    /**
     * @param capacity the limit for the total weight of the elements
     * @param weigher returns the constant weight of an element, such as its size in bytes
     */
    public SheddingQueue(long capacity, ToIntFunction<T> weigher) {
        this.capacity = capacity;
        this.weigher = weigher;
    }

    /**
     * Adds an element. In a full queue it replaces the oldest ordinary ones. If only important ones are left, an important
     * element replaces the oldest of those, and an ordinary one is dropped.
     *
     * @return the number of dropped elements, which may include this one
     */
    public int add(T element, boolean isImportant) {
        int added = weigher.applyAsInt(element);
        if (added > capacity) {
            return 1;
        }
        weight += added;
        (isImportant ? important : ordinary).add(element);
        int dropped = 0;
        for (; weight > capacity; dropped++) {
            weight -= weigher.applyAsInt((ordinary.isEmpty() ? important : ordinary).remove());
        }
        return dropped;
    }

    /** Removes the oldest important element, or else the oldest ordinary one. Returns null if the queue is empty. */
    public @Nullable T poll() {
        T next = important.isEmpty() ? ordinary.poll() : important.poll();
        if (next != null) {
            weight -= weigher.applyAsInt(next);
        }
        return next;
    }
}
