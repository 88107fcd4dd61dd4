package io.myriad.control.queue;

import java.util.ArrayDeque;

import org.jspecify.annotations.Nullable;

/**
 * A bounded queue in which important elements, such as Warning events, are taken first and dropped last. Not
 * thread-safe.
 */
public final class SheddingQueue<T> {
    private final int capacity;
    private final ArrayDeque<T> important = new ArrayDeque<>();
    private final ArrayDeque<T> ordinary = new ArrayDeque<>();

    public SheddingQueue(int capacity) {
        this.capacity = capacity;
    }

    /**
     * Adds an element. In a full queue, an important one replaces the newest ordinary one.
     *
     * @return false if an element was dropped: this one or another
     */
    public boolean add(T element, boolean isImportant) {
        boolean hasRoom = size() < capacity;
        if (hasRoom || (isImportant && ordinary.pollLast() != null)) {
            (isImportant ? important : ordinary).add(element);
        }
        return hasRoom;
    }

    /** Removes the oldest important element, or else the oldest ordinary one. Returns null if the queue is empty. */
    public @Nullable T poll() {
        return important.isEmpty() ? ordinary.poll() : important.poll();
    }

    public int size() {
        return important.size() + ordinary.size();
    }
}
