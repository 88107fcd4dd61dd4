package io.myriad.apiserver.http.stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2RemoteFlowController.FlowControlled;
import io.netty.handler.codec.http2.Http2Stream;

/**
 * A chunk of an HTTP/2 body in wire format: DATA frames with their headers, built by the thread that writes the body.
 * The event loop writes them unchanged unless the client's flow control window is smaller. Netty would build each frame
 * separately and copy it once more for TLS.
 */
public final class FramedChunk implements BodyChunk, FlowControlled {
    private static final int HEAD_BYTES = Http2CodecUtil.FRAME_HEADER_LENGTH;
    /** The frame size that every HTTP/2 client must accept. */
    private static final int FRAME_BYTES = Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;
    private static final int FRAMES = 15;
    /** The payload size of a full chunk. */
    public static final int BYTES = FRAMES * FRAME_BYTES;

    private final Channel connection;
    private final int streamId;
    private final ByteBuf frames = ByteBufAllocator.DEFAULT.directBuffer(FRAMES * HEAD_BYTES + BYTES,
            FRAMES * HEAD_BYTES + BYTES);
    /** The offset of the last frame. */
    private int frame;
    /** The number of payload bytes that the event loop has not written yet. */
    private int size;
    /** The remaining payload of a partially written frame. */
    private int cut;
    private Runnable sent = () -> {};

    FramedChunk(Channel connection, int streamId) {
        this.connection = connection;
        this.streamId = streamId;
    }

    // ---- on the thread that writes the body -----------------------------------------------------------------

    @Override
    public int add(byte[] bytes, int offset, int length) {
        int taken = 0;
        while (taken < length && !isFull()) {
            int inFrame = size % FRAME_BYTES;
            if (inFrame == 0) {
                frame = frames.writerIndex();
                head(frames, FRAME_BYTES);
            }
            int part = Math.min(length - taken, FRAME_BYTES - inFrame);
            frames.writeBytes(bytes, offset + taken, part);
            size += part;
            taken += part;
        }
        return taken;
    }

    private void head(ByteBuf out, int length) {
        out.writeMedium(length).writeByte(Http2FrameTypes.DATA).writeByte(0).writeInt(streamId);
    }

    @Override
    public boolean isEmpty() { return size == 0; }

    @Override
    public boolean isFull() { return size == BYTES; }

    @Override
    public void send(Runnable whenSent) {
        sent = whenSent;
        frames.setMedium(frame, frames.writerIndex() - frame - HEAD_BYTES);
        connection.eventLoop().execute(this::enqueue);
    }

    @Override
    public void drop() {
        frames.release();
    }

    // ---- on the event loop ----------------------------------------------------------------------------------

    private void enqueue() {
        Http2FrameCodec codec = connection.pipeline().get(Http2FrameCodec.class);
        Http2Stream stream = codec == null ? null : codec.connection().stream(streamId);
        if (codec == null || stream == null || !stream.state().localSideOpen()) {
            drop();
            sent.run();
            return;
        }
        codec.encoder().flowController().addFlowControlled(stream, this);
        connection.flush();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void write(ChannelHandlerContext ctx, int allowedBytes) {
        int left = Math.min(allowedBytes, size);
        size -= left;
        if (cut > 0) {
            left -= writePart(ctx, left);
        }
        int whole = frames.readerIndex();
        while (left > 0 && frames.getUnsignedMedium(whole) <= left) {
            int length = frames.getUnsignedMedium(whole);
            left -= length;
            whole += HEAD_BYTES + length;
        }
        if (whole > frames.readerIndex()) {
            pass(ctx, whole - frames.readerIndex());
        }
        if (left > 0) {
            cut = frames.readUnsignedMedium();
            frames.skipBytes(HEAD_BYTES - 3);
            writePart(ctx, left);
        }
    }

    /** Writes a part of a frame as a frame of its own; returns the length of the part. */
    private int writePart(ChannelHandlerContext ctx, int most) {
        int length = Math.min(cut, most);
        if (length > 0) {
            ByteBuf head = ctx.alloc().buffer(HEAD_BYTES);
            head(head, length);
            ctx.write(head);
            cut -= length;
            pass(ctx, length);
        }
        return length;
    }

    private void pass(ChannelHandlerContext ctx, int length) {
        var written = ctx.write(frames.readRetainedSlice(length));
        if (!frames.isReadable()) {
            written.addListener(done -> sent.run());
        }
    }

    @Override
    public void writeComplete() {
        drop();
    }

    @Override
    public void error(ChannelHandlerContext ctx, Throwable cause) {
        drop();
        sent.run();
    }

    @Override
    public boolean merge(ChannelHandlerContext ctx, FlowControlled next) {
        return false;
    }
}
