package io.myriad.apiserver.http.stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;

import io.myriad.api.codec.ByteArraySink;

/**
 * A response body that is written in pieces; LIST and WATCH know nothing else of the protocol. {@link #write} and
 * {@link #end} may be called from any thread, in order; data is sent by the next {@link #flush} of any stream of the
 * connection.
 */
public interface ResponseStream {
    /** The event loop that owns the connection; callbacks come from it. */
    EventLoop loop();

    /** Whether more may be written now without memory growing. */
    boolean writable();

    /** Whether the client or the connection is gone; what is written then is dropped. */
    boolean closed();

    /** Whether the client sees where pieces end, as on a WebSocket. */
    boolean keepsPieces();

    /** Hands over a piece; {@code data} belongs to the stream from now on. */
    void write(ByteBuf data);

    /** As {@link #write}, and runs {@code sent} when the piece has left or was dropped, on any thread. */
    void write(ByteBuf data, Runnable sent);

    /** A copy of what was gathered, to be written to this stream. */
    default ByteBuf copy(ByteArraySink gathered) {
        return ByteBufAllocator.DEFAULT.buffer(gathered.size()).writeBytes(gathered.array(), 0, gathered.size());
    }

    /** Where the next part of a long body is gathered. */
    default BodyChunk newChunk() {
        return new PlainChunk(this);
    }

    /** Sends what this stream's connection has been given. */
    void flush();

    /** Sends what is left and ends the body in good order. */
    void end();

    /** Ends the body in a way that tells the client that it is not whole. */
    void abort();

    /** What identifies the connection: streams with the same one share a {@link #flush}. */
    Object connection();

    /** Runs on the event loop whenever the stream becomes writable again. At most one. */
    void onWritable(Runnable action);

    /** Runs once on the event loop when the client goes away before {@link #end}; at once if it is gone already. */
    void onClosed(Runnable action);
}
