package io.myriad.apiserver.http.transport;

import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.http.stream.ResponseWriter;

/**
 * The response to an in-process client. Data is buffered until it is flushed, and then delivered by a separate thread,
 * or by the request's thread after its handler has returned, so that server and client never block each other.
 */
final class InProcessResponse implements ResponseWriter, ResponseStream, InProcessTransport.Call {
    /** The write buffer water marks, the same as for a stream of a network connection. */
    private static final int HIGH_WATER_BYTES = 256 << 10;
    private static final int LOW_WATER_BYTES = 64 << 10;

    private record Piece(byte[] data, @Nullable Runnable sent) {}

    private final HttpListener listener;
    private final SocketAddress address;
    private final InProcessTransport.Receiver receiver;
    private final EventLoop loop;
    private final AtomicBoolean delivering = new AtomicBoolean();
    /** The thread that runs the handler. It also delivers a complete response, after the handler has returned. */
    private volatile @Nullable Thread handling;
    private final ReentrantLock lock = new ReentrantLock();
    // The following fields are guarded by the lock.
    private final Queue<Piece> pieces = new ArrayDeque<>(2);
    private @Nullable Runnable head;
    private @Nullable Runnable last;
    private int flushed;
    private int bytes;
    private boolean ended;
    private boolean closed;
    private @Nullable Runnable onWritable;
    private @Nullable Runnable onClosed;

    InProcessResponse(HttpListener listener, SocketAddress address, InProcessTransport.Receiver receiver) {
        this.listener = listener;
        this.address = address;
        this.receiver = receiver;
        this.loop = listener.nextLoop();
    }

    // ---- called by the server ----

    @Override
    public boolean isInProcess() { return true; }

    @Override
    public SocketAddress remoteAddress() {
        return address;
    }

    @Override
    public void closeConnectionGracefully() {
        // No connection to close: the client picks another server once this one stops accepting requests.
    }

    @Override
    public void runHandler(Runnable handler) {
        handling = Thread.currentThread();
        handler.run();
        handling = null;
        if (deliverable() && delivering.compareAndSet(false, true)) {
            deliver();
        }
    }

    @Override
    public void respond(int code, HttpHeaders headers, byte[] answer, boolean withoutBody) {
        begin(code, headers);
        lock.lock();
        try {
            if (!withoutBody && answer.length > 0) {
                add(new Piece(answer, null));
            }
            if (closed) {
                return;
            }
            ended = true;
            last = receiver::end;
            flushed = pieces.size();
        } finally {
            lock.unlock();
        }
        if (Thread.currentThread() != handling) {
            deliverSoon();
        }
    }

    @Override
    public ResponseStream stream(int code, HttpHeaders headers, long contentLength) {
        begin(code, headers);
        return this;
    }

    private void begin(int code, HttpHeaders headers) {
        lock.lock();
        try {
            if (!closed) {
                head = () -> receiver.head(code, headers);
            }
        } finally {
            lock.unlock();
        }
    }

    private void add(Piece piece) {
        if (!closed) {
            pieces.add(piece);
            bytes += piece.data.length;
        }
    }

    @Override
    public EventLoop loop() {
        return loop;
    }

    @Override
    public boolean writable() {
        lock.lock();
        try {
            return bytes < HIGH_WATER_BYTES;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean closed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean preservesMessageBoundaries() {
        return false;
    }

    @Override
    public void write(ByteBuf data) {
        put(data, null);
    }

    @Override
    public void write(ByteBuf data, Runnable sent) {
        put(data, sent);
    }

    @Override
    public ByteBuf copy(ByteArraySink gathered) {
        return Unpooled.wrappedBuffer(gathered.toByteArray());
    }

    private void put(ByteBuf data, @Nullable Runnable sent) {
        byte[] bytes = ByteBufUtil.getBytes(data, data.readerIndex(), data.readableBytes(), false);
        data.release();
        boolean dropped;
        lock.lock();
        try {
            dropped = closed;
            add(new Piece(bytes, sent));
        } finally {
            lock.unlock();
        }
        if (dropped && sent != null) {
            sent.run();
        }
    }

    @Override
    public void flush() {
        lock.lock();
        try {
            flushed = pieces.size();
        } finally {
            lock.unlock();
        }
        deliverSoon();
    }

    @Override
    public void end() {
        end(receiver::end);
    }

    @Override
    public void abort() {
        end(() -> receiver.broke("response aborted"));
    }

    private void end(Runnable how) {
        lock.lock();
        try {
            if (!ended && !closed) {
                ended = true;
                last = how;
            }
            flushed = pieces.size();
        } finally {
            lock.unlock();
        }
        deliverSoon();
    }

    @Override
    public Object connection() {
        return this;
    }

    @Override
    public void onWritable(Runnable action) {
        lock.lock();
        try {
            onWritable = action;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onClosed(Runnable action) {
        boolean gone;
        lock.lock();
        try {
            gone = closed;
            onClosed = action;
        } finally {
            lock.unlock();
        }
        if (gone) {
            loop.execute(action);
        }
    }

    // ---- called by the client ----

    @Override
    public void cancel() {
        lose(null);
    }

    /** Stops delivery, and notifies the server of a disconnect unless the response was complete. */
    private void lose(@Nullable Runnable lastCallback) {
        List<Runnable> callbacks = new ArrayList<>(2);
        lock.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            head = null;
            if (!ended && onClosed != null) {
                callbacks.add(onClosed);
            }
            last = ended && last == null ? null : lastCallback;
            for (Piece piece : pieces) {
                if (piece.sent != null) {
                    callbacks.add(piece.sent);
                }
            }
            pieces.clear();
            flushed = 0;
            bytes = 0;
        } finally {
            lock.unlock();
        }
        listener.forget(this);
        callbacks.forEach(loop::execute);
        deliverSoon();
    }

    /** Aborts the response like a broken connection, when the listener closes. */
    void broken() {
        lose(() -> receiver.broke("server closed"));
    }

    // ---- delivery ----

    private void deliverSoon() {
        if (deliverable() && delivering.compareAndSet(false, true)) {
            listener.onCallThread(this::deliver);
        }
    }

    private boolean deliverable() {
        lock.lock();
        try {
            return isDeliverable();
        } finally {
            lock.unlock();
        }
    }

    private boolean isDeliverable() { return head != null || flushed > 0 || last != null && pieces.isEmpty(); }

    private void deliver() {
        do {
            try {
                Runnable next = next();
                while (next != null) {
                    next.run();
                    next = next();
                }
            } finally {
                delivering.set(false);
            }
            // Check again: data that arrived just before the flag was cleared has no thread to deliver it.
        } while (deliverable() && delivering.compareAndSet(false, true));
    }

    private @Nullable Runnable next() {
        lock.lock();
        try {
            if (!isDeliverable()) {
                return null;
            }
            Runnable next = head;
            if (next != null) {
                head = null;
                return next;
            }
            if (flushed == 0) {
                next = last;
                last = null;
                listener.forget(this);
                return next;
            }
            Piece piece = pieces.remove();
            flushed--;
            boolean wasFull = bytes >= LOW_WATER_BYTES;
            bytes -= piece.data.length;
            Runnable writable = wasFull && bytes < LOW_WATER_BYTES ? onWritable : null;
            return () -> {
                receiver.piece(piece.data);
                if (piece.sent != null) {
                    piece.sent.run();
                }
                if (writable != null) {
                    loop.execute(writable);
                }
            };
        } finally {
            lock.unlock();
        }
    }
}
