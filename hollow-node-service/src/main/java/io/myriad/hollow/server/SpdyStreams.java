package io.myriad.hollow.server;

import java.util.HashMap;
import java.util.Map;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdyRstStreamFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyFrame;
import io.netty.handler.codec.spdy.SpdyHeaders;
import io.netty.handler.codec.spdy.SpdyHeadersFrame;
import io.netty.handler.codec.spdy.SpdyPingFrame;
import io.netty.handler.codec.spdy.SpdyRstStreamFrame;
import io.netty.handler.codec.spdy.SpdyStreamStatus;
import io.netty.handler.codec.spdy.SpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import org.jspecify.annotations.Nullable;

/**
 * Manages the streams that a client opens over SPDY. As in Kubernetes' implementation, there is no flow control: the
 * client neither sends nor expects window updates.
 */
abstract class SpdyStreams extends SimpleChannelInboundHandler<SpdyFrame> {
    /** Maximum number of open streams per connection. */
    static final int STREAMS_MAX = 256;

    /** Receives the client's data on a stream. */
    interface Receiver {
        /** The receiver for a stream on which the client sends no data. */
        Receiver NONE = new Receiver() {};

        default void received(byte[] bytes) {}

        /** Called when the client half-closes the stream. */
        default void ended() {}
    }

    final Channel channel;
    private final Map<Integer, Receiver> streams = new HashMap<>();

    SpdyStreams(Channel channel) {
        this.channel = channel;
    }

    /** Called on the event loop when the client opens a stream. Returns null to reject it. */
    abstract @Nullable Receiver opened(int stream, SpdyHeaders headers);

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, SpdyFrame frame) {
        if (frame instanceof SpdyHeadersFrame headers && (headers.isInvalid() || headers.isTruncated())) {
            ctx.close();
            return;
        }
        switch (frame) {
            case SpdySynStreamFrame open -> {
                Receiver receiver = streams.size() < STREAMS_MAX && !streams.containsKey(open.streamId())
                        ? opened(open.streamId(), open.headers())
                        : null;
                if (receiver == null) {
                    ctx.writeAndFlush(new DefaultSpdyRstStreamFrame(open.streamId(), SpdyStreamStatus.REFUSED_STREAM));
                    return;
                }
                streams.put(open.streamId(), receiver);
                SpdySynReplyFrame reply = new DefaultSpdySynReplyFrame(open.streamId());
                // Netty omits an empty header block, which the Go implementation cannot parse.
                reply.headers().set("server", "kubelet");
                ctx.writeAndFlush(reply);
                if (open.isLast()) {
                    end(open.streamId());
                }
            }
            case SpdyDataFrame data -> {
                Receiver receiver = streams.get(data.streamId());
                if (receiver != null) {
                    receiver.received(ByteBufUtil.getBytes(data.content()));
                }
                if (data.isLast()) {
                    end(data.streamId());
                }
            }
            case SpdyRstStreamFrame reset -> end(reset.streamId());
            case SpdyPingFrame ping -> ctx.writeAndFlush(ping);
            default -> {
            }
        }
    }

    private void end(int stream) {
        Receiver receiver = streams.remove(stream);
        if (receiver != null) {
            receiver.ended();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        Map.copyOf(streams).keySet().forEach(this::end);
    }

    /** Sends bytes on a stream. Thread-safe. */
    final ChannelFuture send(int stream, byte[] bytes) {
        return channel.writeAndFlush(new DefaultSpdyDataFrame(stream, Unpooled.wrappedBuffer(bytes)));
    }

    /** Half-closes a stream. Thread-safe. */
    final ChannelFuture finish(int stream) {
        return channel.writeAndFlush(new DefaultSpdyDataFrame(stream).setLast(true));
    }
}
