package io.myriad.control.informer;

import java.util.function.Consumer;

/**
 * Receives an informer's changes, one call at a time and in the order of the server's events. It is called on the
 * thread that reads the watch, so it must return quickly, typically after enqueueing a key.
 */
public interface InformerHandler<T> {
    /**
     * Called when an object is added.
     *
     * @param initial whether it is part of the initial list, or was already cached when the handler was added
     */
    default void added(ObjectKey key, T now, boolean initial) {}

    /** Called when an object's cached value changes. */
    default void updated(ObjectKey key, T before, T now) {}

    /** Called when an object is deleted, with its last known value. */
    default void deleted(ObjectKey key, T last) {}

    /** Returns a handler that passes the key of every added, updated or deleted object to a callback. */
    static <T> InformerHandler<T> ofKey(Consumer<ObjectKey> onChange) {
        return new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, T now, boolean initial) {
                onChange.accept(key);
            }

            @Override
            public void updated(ObjectKey key, T before, T now) {
                onChange.accept(key);
            }

            @Override
            public void deleted(ObjectKey key, T last) {
                onChange.accept(key);
            }
        };
    }
}
