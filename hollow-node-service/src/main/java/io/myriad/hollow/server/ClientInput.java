package io.myriad.hollow.server;

import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.limit.MemoryPool;
import io.myriad.interpreter.limit.Slot;

/**
 * Buffers a client's stdin for a program. Applies backpressure: reading from the client pauses while the program does
 * not read.
 */
final class ClientInput {
    /** Reading from the client pauses while this many bytes are buffered. */
    private static final int WAITING_BYTES_MAX = 64 << 10;
    private static final int PIECE_OVERHEAD_BYTES = 48;
    private static final byte[] END = new byte[0];

    private final Channel client;
    private final MemoryPool.Account memory;
    private final BlockingQueue<byte[]> pieces = new LinkedBlockingQueue<>();
    private long waitingBytes;
    private boolean ended;

    /** @param memory the memory account, which is closed with the connection */
    ClientInput(Channel client, MemoryPool.Account memory) {
        this.client = client;
        this.memory = memory;
        client.closeFuture().addListener(closed -> memory.close());
    }

    /** Appends data from the client. Called on its event loop. */
    void add(byte[] piece) {
        if (piece.length == 0 || ended) {
            return;
        }
        if (account(piece.length + PIECE_OVERHEAD_BYTES)) {
            pieces.add(piece);
        } else {
            // EmbeddedChannel.close() would release the buffer of the decoder that is calling this method.
            client.pipeline().close();
        }
    }

    /** Marks the end of the input. Called on the client's event loop. */
    void end() {
        if (!ended) {
            ended = true;
            pieces.add(END);
        }
    }

    private synchronized boolean account(long bytes) {
        waitingBytes += bytes;
        client.config().setAutoRead(waitingBytes < WAITING_BYTES_MAX);
        return memory.reserve(bytes);
    }

    /** Returns the stream that the program reads. A blocked read releases the program's slot. */
    InputStream open(Slot slot) {
        return new ChunkedInputStream() {
            @Override

            byte @Nullable [] next() throws InterruptedIOException {
                slot.checkpoint();
                try {
                    byte[] piece = pieces.isEmpty() ? slot.await(pieces::take) : pieces.take();
                    if (piece == END) {
                        return null;
                    }
                    account(-piece.length - PIECE_OVERHEAD_BYTES);
                    return piece;
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException("the client has gone");
                }
            }
        };
    }
}
