package io.myriad.apiserver.http.stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;

import io.myriad.api.codec.ByteArraySink;

/**
 * A streamed response body, which hides the protocol from lists and watches. {@link #write} and {@link #end} may be
 * called from any thread, in order; data is sent by the next {@link #flush} of any stream of the connection.
 */
public interface ResponseStream {
    /** Returns the connection's event loop, on which callbacks run. */
    EventLoop loop();

    /** Whether more can be written now without exceeding the write buffer's high-water mark. */
    boolean writable();

    /** Whether the client has disconnected, in which case writes are dropped. */
    boolean closed();

    /** Whether the protocol preserves write boundaries, as WebSocket messages do. */
    boolean preservesMessageBoundaries();

    /** Writes a buffer and takes ownership of it. */
    void write(ByteBuf data);

    /** Like {@link #write}, and runs {@code sent} on any thread once the buffer has been sent or dropped. */
    void write(ByteBuf data, Runnable sent);

    /**
     * Closes the stream unless the client reads the next write in time.
     *
     * @return the callback to pass to that write instead of {@code sent}
     */
    default Runnable closeIfUnread(Runnable sent) {
        return sent;
    }

    /** Copies the sink's content into a buffer for {@link #write}. */
    default ByteBuf copy(ByteArraySink gathered) {
        return ByteBufAllocator.DEFAULT.buffer(gathered.size()).writeBytes(gathered.array(), 0, gathered.size());
    }

    /** Returns an empty chunk for the next part of a long body. */
    default BodyChunk newChunk() {
        return new PlainChunk(this);
    }

    /** Flushes all pending writes of this stream's connection. */
    void flush();

    /** Flushes and ends the body normally. */
    void end();

    /** Aborts the body, so that the client can tell that it is incomplete. */
    void abort();

    /** Returns the identity of the connection. Streams of the same connection share a {@link #flush}. */
    Object connection();

    /** Sets the one callback that runs on the event loop whenever the stream becomes writable again. */
    void onWritable(Runnable action);

    /** Runs an action once on the event loop if the client disconnects before {@link #end}, or has already done so. */
    void onClosed(Runnable action);
}
