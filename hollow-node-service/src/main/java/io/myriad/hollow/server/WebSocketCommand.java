package io.myriad.hollow.server;

import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;

/** The streams of a remote command over a WebSocket. The first byte of each message is the channel number. */
final class WebSocketCommand extends SimpleChannelInboundHandler<WebSocketFrame> implements CommandClient {
    /** The subprotocols in order of preference. Version 5 adds a signal to close a stream. */
    static final String PROTOCOLS = "v5.channel.k8s.io,v4.channel.k8s.io";
    private static final int CLOSE_STREAM = 255;

    private final Channel channel;
    private final ClientInput input;

    /** @param program starts the command on another thread */
    WebSocketCommand(Channel channel, ClientInput input, Consumer<CommandClient> program) {
        this.channel = channel;
        this.input = input;
        program.accept(this);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, WebSocketFrame frame) {
        switch (frame) {
            case BinaryWebSocketFrame message -> received(message.content());
            case PingWebSocketFrame ping -> ctx.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
            case CloseWebSocketFrame close -> ctx.close();
            default -> {
            }
        }
    }

    private void received(ByteBuf message) {
        if (!message.isReadable()) {
            return;
        }
        int stream = message.readUnsignedByte();
        if (stream == CommandStream.STDIN.ordinal()) {
            input.add(ByteBufUtil.getBytes(message));
        } else if (stream == CLOSE_STREAM && message.isReadable()
                && message.readUnsignedByte() == CommandStream.STDIN.ordinal()) {
            input.end();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        input.end();
    }

    @Override
    public Channel channel() {
        return channel;
    }

    @Override
    public ChannelFuture send(CommandStream stream, byte[] bytes) {
        return channel.writeAndFlush(new BinaryWebSocketFrame(
                Unpooled.wrappedBuffer(new byte[]{(byte) stream.ordinal()}, bytes)));
    }

    @Override
    public void probe() {
        channel.writeAndFlush(new PingWebSocketFrame()).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    @Override
    public void end() {
        channel.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE))
                .addListener(ChannelFutureListener.CLOSE);
    }
}
