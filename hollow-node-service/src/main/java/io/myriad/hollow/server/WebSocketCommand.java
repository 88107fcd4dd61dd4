package io.myriad.hollow.server;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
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
import io.netty.handler.codec.http.websocketx.WebSocketFrame;

/** The streams of a remote command over a WebSocket. The first byte of each message is the channel number. */
final class WebSocketCommand extends SimpleChannelInboundHandler<WebSocketFrame> implements CommandClient {
    /** The subprotocols in order of preference. Version 5 adds a signal to close a stream. */
    static final String PROTOCOLS = "v5.channel.k8s.io,v4.channel.k8s.io";
    private static final int CLOSE_STREAM = 255;
    /** The time that a program has to finish its input after the client's close frame. */
    private static final int DRAIN_MILLIS = 5_000;
    /** The same if the client has sent no input, as for the upload of an empty file. */
    private static final int IDLE_DRAIN_MILLIS = 1_000;

    private final Channel channel;
    private final ClientInput input;
    private final AtomicBoolean ended = new AtomicBoolean();
    private boolean hasInput;
    private boolean closing;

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
            case CloseWebSocketFrame _ -> closeRequested();
            default -> {
            }
        }
    }

    /**
     * Answers the client's close frame. Before version 5, that is its only way to end its input, so the program first gets
     * time to process what it has been sent.
     */
    private void closeRequested() {
        if (closing) {
            return;
        }
        closing = true;
        input.end();
        Future<?> timeout = channel.eventLoop().schedule(this::end, hasInput ? DRAIN_MILLIS : IDLE_DRAIN_MILLIS,
                TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(closed -> timeout.cancel(false));
    }

    private void received(ByteBuf message) {
        if (!message.isReadable()) {
            return;
        }
        int stream = message.readUnsignedByte();
        if (stream == CommandStream.STDIN.ordinal()) {
            hasInput = true;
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
        if (ended.compareAndSet(false, true)) {
            WebSocketClose.send(channel);
        }
    }
}
