package io.myriad.hollow.server;

import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

import io.myriad.hollow.program.MemoryPool;
import io.myriad.hollow.program.Slot;

/** What a client sends to a program. While the program does not read, nothing is read from the client. */
final class ClientInput {
    /** Reading from the client pauses while so much waits for the program. */
    private static final int WAITING_BYTES_MAX = 64 << 10;
    private static final int PIECE_OVERHEAD_BYTES = 48;
    private static final byte[] END = new byte[0];

    private final Channel client;
    private final MemoryPool.Account memory;
    private final BlockingQueue<byte[]> pieces = new LinkedBlockingQueue<>();
    private long waitingBytes;
    private boolean ended;

    /** @param memory is closed with the connection */
    ClientInput(Channel client, MemoryPool.Account memory) {
        this.client = client;
        this.memory = memory;
        client.closeFuture().addListener(closed -> memory.close());
    }

    /** The client has sent this. On its event loop. */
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

    /** The client will send nothing more. On its event loop. */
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

    /** The input as a program reads it, which gives up its slot while it waits. */
    InputStream open(Slot slot) {
        return new PieceInput() {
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
                } catch (InterruptedException stopped) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException("the client has gone");
                }
            }
        };
    }
}
