package io.myriad.control.client;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The response body of a watch: splits it into events and passes them to the listener on the receiving thread. Flow
 * control credit is returned only after the listener is done, so a slow listener applies backpressure to the server and
 * nothing is buffered here.
 */
final class WatchStream {
    private final WatchListener listener;
    private final LongSupplier nanoTime;
    private final WatchFrames frames;
    private final boolean protobuf;
    private final ReentrantLock lock = new ReentrantLock(); // the listener is called by one thread at a time
    private boolean over;
    private volatile long lastPieceNanos;

    WatchStream(WatchListener listener, boolean protobuf, LongSupplier nanoTime) {
        this.protobuf = protobuf;
        this.frames = protobuf ? WatchFrames.lengths(this::event) : WatchFrames.lines(this::event);
        this.listener = listener;
        this.nanoTime = nanoTime;
        this.lastPieceNanos = nanoTime.getAsLong();
    }

    /** Returns when data was last received. */
    long lastPieceNanos() {
        return lastPieceNanos;
    }

    /** Notifies the listener that the watch is established. */
    void open() {
        lock.lock();
        try {
            if (!over) {
                listener.opened();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Consumes a chunk of the body. Throws if the watch cannot continue: on an ERROR event, an invalid event, or an
     * exception from the listener.
     */
    void accept(byte[] piece) {
        lastPieceNanos = nanoTime.getAsLong();
        lock.lock();
        try {
            String problem = over ? null : frames.accept(piece, 0, piece.length);
            if (problem != null) {
                throw new TransportException(problem, true, null);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Calls the listener's {@code closed}, after any event that is currently being handled. */
    void finish(@Nullable Throwable why) {
        lock.lock();
        try {
            if (!over) {
                over = true;
                listener.closed(why);
            }
        } finally {
            lock.unlock();
        }
    }

    private void event(byte[] bytes, int offset, int length) {
        if (over) {
            return;
        }
        WatchEvents.Event event = protobuf
                ? WatchEvents.protobuf(bytes, offset, length)
                : WatchEvents.json(bytes, offset, length);
        switch (event.type()) {
            case "ADDED" -> listener.event(WatchListener.EventType.ADDED, event.object());
            case "MODIFIED" -> listener.event(WatchListener.EventType.MODIFIED, event.object());
            case "DELETED" -> listener.event(WatchListener.EventType.DELETED, event.object());
            case "BOOKMARK" -> listener.event(WatchListener.EventType.BOOKMARK, event.object());
            case "ERROR" -> throw StatusReader.read(event.object().tree(), 500);
            default -> throw new TransportException("unknown watch event \"" + event.type() + "\"", true, null);
        }
    }
}
