package io.myriad.control.http;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * A request and its answer. The event loop notes what arrives, and {@link #deliver} starts a thread that brings it to the
 * receiver: one for a whole answer if it arrived at once.
 */
final class HttpExchange implements HttpCall {
    /** What may wait for the receiver until the server is no longer told that it may send more. */
    private static final int UNREAD_BYTES_MAX = 128 << 10;

    /** The connection that carries the exchange. All methods are called by the event loop. */
    interface Carrier {
        /** The receiver has caught up: what was held back may be acknowledged. */
        void resume();

        /** The caller has given up. */
        void cancel();
    }

    final HttpRequest request;
    private final HttpReceiver receiver;
    private final Executor threads;
    private final EventLoop loop;
    private final ReentrantLock lock = new ReentrantLock();
    // Guarded by the lock.
    private final Queue<Runnable> events = new ArrayDeque<>(4);
    private int unreadBytes;
    private boolean delivering;
    private boolean heldBack;
    private boolean cancelled;
    // Of the event loop.
    private @Nullable Carrier carrier;
    private boolean ended;

    HttpExchange(HttpRequest request, HttpReceiver receiver, Executor threads, EventLoop loop) {
        this.request = request;
        this.receiver = receiver;
        this.threads = threads;
        this.loop = loop;
    }

    // ---- on the event loop ----------------------------------------------------------------------------------

    /** Sending begins. */
    void begin(Carrier newCarrier) {
        carrier = newCarrier;
    }

    /** Whether it is over; also if the caller has given up. */
    boolean ended() {
        return ended;
    }

    void head(int status, Function<String, @Nullable String> fields) {
        note(0, () -> receiver.head(status, fields));
    }

    /** Copies the data. False if the server must not be told yet to send more; {@link Carrier#resume} follows. */
    boolean data(ByteBuf data) {
        int length = data.readableBytes();
        if (length == 0) {
            return true;
        }
        byte[] piece = ByteBufUtil.getBytes(data);
        return note(length, () -> {
            receiver.piece(piece);
            taken(length);
        });
    }

    void end() {
        if (!ended) {
            ended = true;
            note(0, receiver::end);
        }
    }

    /** Does nothing if the exchange is over. */
    void fail(IOException why) {
        if (!ended) {
            ended = true;
            note(0, () -> receiver.failed(why));
            deliver();
        }
    }

    private boolean note(int bytes, Runnable event) {
        lock.lock();
        try {
            if (cancelled) {
                return true;
            }
            events.add(event);
            unreadBytes += bytes;
            heldBack |= unreadBytes > UNREAD_BYTES_MAX;
            return !heldBack;
        } finally {
            lock.unlock();
        }
    }

    /** Brings what was noted to the receiver. */
    void deliver() {
        lock.lock();
        try {
            if (delivering || events.isEmpty()) {
                return;
            }
            delivering = true;
        } finally {
            lock.unlock();
        }
        threads.execute(this::run);
    }

    private void cancelNow() {
        if (!ended) {
            ended = true;
            Carrier active = carrier;
            if (active != null) {
                active.cancel();
            }
        }
    }

    private void resume() {
        Carrier active = carrier;
        if (active != null) {
            active.resume();
        }
    }

    // ---- on other threads -----------------------------------------------------------------------------------

    private void run() {
        Runnable next = next();
        while (next != null) {
            next.run();
            next = next();
        }
    }

    private @Nullable Runnable next() {
        lock.lock();
        try {
            Runnable next = cancelled ? null : events.poll();
            delivering = next != null;
            return next;
        } finally {
            lock.unlock();
        }
    }

    private void taken(int bytes) {
        lock.lock();
        try {
            unreadBytes -= bytes;
            if (!heldBack || unreadBytes > UNREAD_BYTES_MAX / 2) {
                return;
            }
            heldBack = false;
        } finally {
            lock.unlock();
        }
        loop.execute(this::resume);
    }

    @Override
    public void cancel() {
        lock.lock();
        try {
            cancelled = true;
            events.clear();
        } finally {
            lock.unlock();
        }
        loop.execute(this::cancelNow);
    }
}
