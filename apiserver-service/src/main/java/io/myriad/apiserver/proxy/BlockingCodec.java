package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import org.jspecify.annotations.Nullable;

/** Runs a Netty encoder or decoder over blocking streams. Not thread-safe. */
final class BlockingCodec implements AutoCloseable {
    private static final int READ_BYTES = 16 << 10;

    private final EmbeddedChannel channel;
    private @Nullable Throwable failure;
    private boolean received;

    BlockingCodec(ChannelHandler codec) {
        this.channel = new EmbeddedChannel(codec, new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
                failure = failure == null ? cause : failure;
            }
        });
    }

    /** Writes and flushes a message. */
    void encode(Object message, OutputStream out) throws IOException {
        channel.writeOutbound(message);
        for (ByteBuf bytes = channel.readOutbound(); bytes != null; bytes = channel.readOutbound()) {
            try {
                bytes.readBytes(out, bytes.readableBytes());
            } finally {
                bytes.release();
            }
        }
        out.flush();
    }

    /**
     * Waits for the next message, which the caller releases; null at the end of the input.
     *
     * @throws IOException also when the input is malformed
     */
    @Nullable
    Object decode(InputStream in) throws IOException {
        while (!hasDecoded() && failure == null && channel.isOpen()) {
            byte[] buffer = new byte[READ_BYTES];
            int read = in.read(buffer);
            if (read < 0) {
                // The end of the input may complete a message.
                channel.close();
            } else {
                received = true;
                channel.writeInbound(Unpooled.wrappedBuffer(buffer, 0, read));
            }
        }
        if (!hasDecoded() && failure != null) {
            throw new IOException("malformed input: " + failure.getMessage());
        }
        return channel.readInbound();
    }

    /** Whether {@link #decode} returns a message without reading. */
    boolean hasDecoded() {
        return !channel.inboundMessages().isEmpty();
    }

    /** Whether any input has been read. */
    boolean hasReceived() {
        return received;
    }

    @Override
    public void close() {
        channel.finishAndReleaseAll();
    }
}
