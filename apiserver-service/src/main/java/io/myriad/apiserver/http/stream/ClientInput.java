package io.myriad.apiserver.http.stream;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.proxy.BackendRequest;

/**
 * Passes a client's data from the event loop to a thread that forwards it to a backend. Reading from the channel pauses
 * while that thread lags behind.
 */
public final class ClientInput implements BackendRequest.Body {
    /** The number of queued buffers at which reading pauses. */
    private static final int MAX_PIECES = 16;
    private static final byte[] END = new byte[0];
    private static final byte[] TRUNCATED = new byte[0];

    private final Channel channel;
    private final long length;
    private final BlockingQueue<byte[]> pieces = new LinkedBlockingQueue<>();
    private boolean discarding;

    /** @param length the request's Content-Length, or -1 */
    public ClientInput(Channel channel, long length) {
        this.channel = channel;
        this.length = length;
    }

    public long length() {
        return length;
    }

    /** Queues a copy of a buffer. Called on the event loop. */
    public void add(ByteBuf piece) {
        if (!discarding && piece.isReadable()) {
            pieces.add(ByteBufUtil.getBytes(piece));
            if (pieces.size() >= MAX_PIECES) {
                channel.config().setAutoRead(false);
            }
        }
    }

    /** Signals the end of the input. */
    public void end() {
        pieces.add(END);
    }

    /** Fails the reader, and drops all further input. On the event loop. */
    public void discard() {
        discarding = true;
        pieces.clear();
        pieces.add(TRUNCATED);
        channel.config().setAutoRead(true);
    }

    @Override
    public byte @Nullable [] next() throws IOException {
        try {
            byte[] piece = pieces.take();
            if (piece == TRUNCATED) {
                throw new IOException("unexpected EOF");
            }
            if (pieces.isEmpty()) {
                // Resume reading on the event loop, so that this cannot race with the pause in add().
                channel.eventLoop().execute(() -> channel.config().setAutoRead(pieces.size() < MAX_PIECES));
            }
            return piece == END ? null : piece;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
