package io.myriad.apiserver.http.transport;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;

/**
 * Reads what the client of a WebSocket sends: pings are answered, messages dropped unless somebody wants them, and its
 * wish to close is followed. What breaks the protocol ends the connection with the code that says so.
 */
final class WebSocketReader extends SimpleChannelInboundHandler<WebSocketFrame> {
    /** A frame is read as a whole, even if nobody wants it. */
    private static final int MAX_FRAME_BYTES = 64 << 10;
    /** Clients send larger inputs in several messages. */
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    private final boolean heard;

    private WebSocketReader(boolean heard) {
        this.heard = heard;
    }

    /**
     * Has a connection speak in WebSocket's frames once its answer 101 has been written. On its event loop.
     *
     * @param heard whether the next handler gets the client's messages, else nobody
     */
    static void install(ChannelHandlerContext reader, boolean heard) {
        ChannelPipeline pipeline = reader.pipeline();
        WebSocketDecoderConfig config = WebSocketDecoderConfig.newBuilder().expectMaskedFrames(true)
                .allowMaskMismatch(false).allowExtensions(false)
                .maxFramePayloadLength(heard ? MAX_MESSAGE_BYTES : MAX_FRAME_BYTES).closeOnProtocolViolation(true)
                .withUTF8Validator(false).build();
        pipeline.addBefore(reader.name(), null, new WebSocket13FrameEncoder(false))
                .addBefore(reader.name(), null, new WebSocket13FrameDecoder(config));
        if (heard) {
            pipeline.addBefore(reader.name(), null, new WebSocketFrameAggregator(MAX_MESSAGE_BYTES));
        }
        pipeline.addBefore(reader.name(), null, new WebSocketReader(heard));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, WebSocketFrame frame) {
        switch (frame) {
            case PingWebSocketFrame ping -> {
                // Who does not read its pongs gets no more of them.
                if (ctx.channel().isWritable()) {
                    ctx.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
                }
            }
            case PongWebSocketFrame pong -> {
            }
            case CloseWebSocketFrame close -> ctx
                    .writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE.code(), ""))
                    .addListener(ChannelFutureListener.CLOSE);
            default -> {
                // SPDY's clients write empty messages, which say nothing.
                if (heard && frame.content().isReadable()) {
                    ctx.fireChannelRead(frame.content().retain());
                }
            }
        }
    }
}
