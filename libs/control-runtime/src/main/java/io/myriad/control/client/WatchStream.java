package io.myriad.control.client;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The body of a watch: cuts it into events and hands these to the listener, on the thread that brings it. The server is
 * told to send more when the listener is done, so a slow listener is felt by it, and nothing piles up here.
 */
final class WatchStream {
    private final WatchListener listener;
    private final LongSupplier nanoTime;
    private final WatchFrames frames;
    private final boolean protobuf;
    private final ReentrantLock turn = new ReentrantLock(); // the listener is called by one thread at a time
    private boolean over;
    private volatile long lastPieceNanos;

    WatchStream(WatchListener listener, boolean protobuf, LongSupplier nanoTime) {
        this.protobuf = protobuf;
        this.frames = protobuf ? WatchFrames.lengths(this::event) : WatchFrames.lines(this::event);
        this.listener = listener;
        this.nanoTime = nanoTime;
        this.lastPieceNanos = nanoTime.getAsLong();
    }

    /** When the last bytes came. */
    long lastPieceNanos() {
        return lastPieceNanos;
    }

    /** Tells the listener that the watch has begun. */
    void open() {
        turn.lock();
        try {
            if (!over) {
                listener.opened();
            }
        } finally {
            turn.unlock();
        }
    }

    /** Takes a piece of the body. Throws why the watch cannot go on: an ERROR event, an invalid one, the listener's failure. */
    void accept(byte[] piece) {
        lastPieceNanos = nanoTime.getAsLong();
        turn.lock();
        try {
            String problem = over ? null : frames.accept(piece, 0, piece.length);
            if (problem != null) {
                throw new TransportException(problem, true, null);
            }
        } finally {
            turn.unlock();
        }
    }

    /** Says goodbye to the listener, after any event that is being handled now. */
    void finish(@Nullable Throwable why) {
        turn.lock();
        try {
            if (!over) {
                over = true;
                listener.closed(why);
            }
        } finally {
            turn.unlock();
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
