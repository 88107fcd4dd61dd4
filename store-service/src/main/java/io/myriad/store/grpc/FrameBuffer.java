package io.myriad.store.grpc;

import java.util.concurrent.TimeUnit;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;

/**
 * Collects the response frames of a connection until they are flushed, so that all responses that are ready use a
 * single socket write. It is below Netty's codec, whose own frames pass through it and keep their order.
 */
final class FrameBuffer extends ChannelOutboundHandlerAdapter {

    /** Maximum size of collected frames before they are written to the socket. */
    static final int MAX_BYTES = 256 << 10;

    private static final int FIRST_BYTES = 1 << 10;
    private static final int FRAME_HEADER_BYTES = 9;
    private static final short NO_FLAGS = 0;
    private static final short END_OF_HEADERS = new Http2Flags().endOfHeaders(true).value();
    private static final short END_OF_STREAM = new Http2Flags().endOfHeaders(true).endOfStream(true).value();

    private static final int PING_BYTES = FRAME_HEADER_BYTES + 8;
    private static final int ANSWER = new Http2Flags().ack(true).value();
    /**
     * Maximum delay of a ping acknowledgement, so that it can share a socket write with a response. Go clients send a
     * bandwidth-estimation ping with nearly every request, and a socket write costs as much as a call.
     */
    private static final int PING_DELAY_MILLIS = 20;

    private final Http2HeadersEncoder encoder;
    private ByteBuf frames = Unpooled.EMPTY_BUFFER;
    /** Whether the buffer has a frame that must not be delayed. */
    private boolean urgent;
    private boolean timed;

    /** @param encoder the codec's header encoder, whose HPACK table is in sync with the client's */
    FrameBuffer(Http2HeadersEncoder encoder) {
        this.encoder = encoder;
    }

    /** Adds a HEADERS frame. The headers must fit into a single frame. */
    void headers(ChannelHandlerContext context, int stream, Http2Headers headers, boolean last) throws Http2Exception {
        urgent = true;
        ByteBuf target = room(context, FRAME_HEADER_BYTES);
        int begin = target.writerIndex();
        header(target, 0, Http2FrameTypes.HEADERS, last ? END_OF_STREAM : END_OF_HEADERS, stream);
        encoder.encodeHeaders(stream, headers, target);
        target.setMedium(begin, target.writerIndex() - begin - FRAME_HEADER_BYTES);
    }

    /** Adds the next {@code bytes} of a message, in DATA frames of at most {@code frameBytes}. */
    void data(ChannelHandlerContext context, int stream, MessageCursor message, int bytes, int frameBytes) {
        urgent = true;
        for (int left = bytes; left > 0;) {
            int length = Math.min(left, frameBytes);
            ByteBuf target = room(context, FRAME_HEADER_BYTES + length);
            // Large enough for the following frames too, because growing a buffer copies its content.
            target.ensureWritable(Math.min(left + left / frameBytes * FRAME_HEADER_BYTES + FRAME_HEADER_BYTES,
                    MAX_BYTES - target.readableBytes()));
            header(target, length, Http2FrameTypes.DATA, NO_FLAGS, stream);
            message.copyTo(target, length);
            left -= length;
        }
    }

    private static void header(ByteBuf target, int length, byte type, short flags, int stream) {
        target.writeMedium(length).writeByte(type).writeByte(flags).writeInt(stream);
    }

    private ByteBuf room(ChannelHandlerContext context, int bytes) {
        if (frames.readableBytes() + bytes > MAX_BYTES) {
            send(context);
        }
        if (!frames.isReadable()) {
            frames = context.alloc().ioBuffer(Math.max(FIRST_BYTES, bytes));
        }
        return frames;
    }

    private void send(ChannelHandlerContext context) {
        if (frames.isReadable()) {
            ByteBuf gathered = frames;
            frames = Unpooled.EMPTY_BUFFER;
            context.write(gathered, context.voidPromise());
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf frame && isPingAck(frame)) {
            room(context, PING_BYTES).writeBytes(frame);
            frame.release();
            promise.trySuccess();
            flushLater(context);
            return;
        }
        urgent = true;
        send(context);
        context.write(message, promise);
    }

    private static boolean isPingAck(ByteBuf frame) {
        int begin = frame.readerIndex();
        return frame.readableBytes() == PING_BYTES && frame.getByte(begin + 3) == Http2FrameTypes.PING
                && frame.getByte(begin + 4) == ANSWER;
    }

    private void flushLater(ChannelHandlerContext context) {
        if (!timed) {
            timed = true;
            context.executor().schedule(() -> {
                timed = false;
                send(context);
                context.flush();
            }, PING_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (urgent) {
            urgent = false;
            send(context);
            context.flush();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        frames.release();
        frames = Unpooled.EMPTY_BUFFER;
    }
}
