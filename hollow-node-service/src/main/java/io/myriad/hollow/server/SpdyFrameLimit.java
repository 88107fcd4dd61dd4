package io.myriad.hollow.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.util.ReferenceCountUtil;

/**
 * Passes SPDY bytes through unchanged, and fails on an oversized control frame. Without it, Netty's decoder would
 * inflate and parse control frames of up to 16 MiB.
 */
final class SpdyFrameLimit extends ChannelInboundHandlerAdapter {
    /** The headers of Kubernetes streams take about a hundred bytes. */
    static final int CONTROL_BYTES_MAX = 4 << 10;
    private static final int HEADER_BYTES = 8;
    private static final int LENGTH_MASK = 0xff_ffff;

    /** The bytes of the next frame header received so far. The first bit marks a control frame. */
    private long header;
    private int headerBytes;
    private int payloadLeft;
    private boolean failed;

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        failed = failed || message instanceof ByteBuf bytes && !isWithinLimit(bytes);
        if (failed) {
            ReferenceCountUtil.release(message);
            throw new TooLongFrameException("a SPDY control frame is longer than " + CONTROL_BYTES_MAX + " bytes");
        }
        ctx.fireChannelRead(message);
    }

    private boolean isWithinLimit(ByteBuf bytes) {
        int at = bytes.readerIndex();
        while (at < bytes.writerIndex()) {
            if (payloadLeft > 0) {
                int skipped = Math.min(payloadLeft, bytes.writerIndex() - at);
                payloadLeft -= skipped;
                at += skipped;
                continue;
            }
            header = header << Byte.SIZE | bytes.getUnsignedByte(at++);
            if (++headerBytes == HEADER_BYTES) {
                headerBytes = 0;
                payloadLeft = (int) (header & LENGTH_MASK);
                if (header < 0 && payloadLeft > CONTROL_BYTES_MAX) {
                    return false;
                }
            }
        }
        return true;
    }
}
