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
 * Reads the frames of a WebSocket client: answers pings and close frames, and forwards or discards messages. A protocol
 * violation closes the connection with the corresponding status code.
 */
final class WebSocketReader extends SimpleChannelInboundHandler<WebSocketFrame> {
    /** The maximum frame size. A frame is buffered completely, even if it is then discarded. */
    private static final int MAX_FRAME_BYTES = 64 << 10;
    /** Clients send larger inputs in several messages. */
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    private final boolean forwardsMessages;

    private WebSocketReader(boolean forwardsMessages) {
        this.forwardsMessages = forwardsMessages;
    }

    /**
     * Switches a connection to WebSocket framing after its 101 response has been written. On the event loop.
     *
     * @param forwardsMessages whether the client's messages are passed to the next handler rather than discarded
     */
    static void install(ChannelHandlerContext reader, boolean forwardsMessages) {
        ChannelPipeline pipeline = reader.pipeline();
        WebSocketDecoderConfig config = WebSocketDecoderConfig.newBuilder().expectMaskedFrames(true)
                .allowMaskMismatch(false).allowExtensions(false)
                .maxFramePayloadLength(forwardsMessages ? MAX_MESSAGE_BYTES : MAX_FRAME_BYTES)
                .closeOnProtocolViolation(true)
                .withUTF8Validator(false).build();
        pipeline.addBefore(reader.name(), null, new WebSocket13FrameEncoder(false))
                .addBefore(reader.name(), null, new WebSocket13FrameDecoder(config));
        if (forwardsMessages) {
            pipeline.addBefore(reader.name(), null, new WebSocketFrameAggregator(MAX_MESSAGE_BYTES));
        }
        pipeline.addBefore(reader.name(), null, new WebSocketReader(forwardsMessages));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, WebSocketFrame frame) {
        switch (frame) {
            case PingWebSocketFrame ping -> {
                // Send no more pongs to a client that does not read them.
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
                // Skip empty messages, which SPDY clients send.
                if (forwardsMessages && frame.content().isReadable()) {
                    ctx.fireChannelRead(frame.content().retain());
                }
            }
        }
    }
}
