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
 * A request and its response. The event loop queues the incoming parts, and {@link #deliver} starts a thread that
 * passes them to the receiver. A response that arrives at once needs only one thread.
 */
final class HttpExchange implements HttpCall {
    /** The amount of undelivered data above which flow control credit is withheld from the server. */
    private static final int UNREAD_BYTES_MAX = 128 << 10;

    /** The stream or connection on which the exchange runs. All methods are called on the event loop. */
    interface Stream {
        /** Returns the withheld flow control credit, once the receiver has caught up. */
        void resume();

        /** Aborts the exchange, because the caller has cancelled it. */
        void cancel();
    }

    final HttpRequest request;
    private final HttpReceiver receiver;
    private final Executor threads;
    private final EventLoop loop;
    private final ReentrantLock lock = new ReentrantLock();
    // This and the next four fields are guarded by the lock.
    private final Queue<Runnable> events = new ArrayDeque<>(4);
    private int unreadBytes;
    private boolean delivering;
    private boolean creditWithheld;
    private boolean cancelled;
    // This and the following fields are confined to the event loop.
    private @Nullable Stream stream;
    private boolean ended;
    private long neededBytes = Long.MAX_VALUE;
    private long discardedBytes;

    HttpExchange(HttpRequest request, HttpReceiver receiver, Executor threads, EventLoop loop) {
        this.request = request;
        this.receiver = receiver;
        this.threads = threads;
        this.loop = loop;
    }

    // ---- on the event loop

    /** Assigns the stream or connection on which the request is sent. */
    void begin(Stream newStream) {
        stream = newStream;
    }

    /** Whether the exchange has completed, failed or been cancelled. */
    boolean ended() {
        return ended;
    }

    void head(int status, Function<String, @Nullable String> fields) {
        neededBytes = receiver.neededBytes(status, fields);
        note(0, () -> receiver.head(status, fields));
    }

    /**
     * Queues a copy of the data. Returns false if flow control credit must be withheld until {@link Stream#resume}.
     */
    boolean data(ByteBuf data) {
        int length = data.readableBytes();
        if (length == 0 || neededBytes <= 0) {
            discardedBytes += length;
            return true;
        }
        neededBytes -= length;
        byte[] piece = ByteBufUtil.getBytes(data);
        return note(length, () -> {
            receiver.piece(piece);
            taken(length);
        });
    }

    void end() {
        if (!ended) {
            ended = true;
            if (neededBytes <= 0) {
                long bytes = discardedBytes;
                note(0, () -> receiver.discarded(bytes));
            }
            note(0, receiver::end);
        }
    }

    /** Fails the exchange, unless it has already ended. */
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
            creditWithheld |= unreadBytes > UNREAD_BYTES_MAX;
            return !creditWithheld;
        } finally {
            lock.unlock();
        }
    }

    /** Delivers the queued parts to the receiver on another thread. */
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
            Stream active = stream;
            if (active != null) {
                active.cancel();
            }
        }
    }

    private void resume() {
        Stream active = stream;
        if (active != null) {
            active.resume();
        }
    }

    // ---- on other threads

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
            if (!creditWithheld || unreadBytes > UNREAD_BYTES_MAX / 2) {
                return;
            }
            creditWithheld = false;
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
