package io.myriad.hollow.server;

import java.util.List;
import java.util.function.Function;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;

/**
 * Port forwarding over a WebSocket, as client libraries use it: one connection per port. The first byte of a message is
 * the channel: twice the port's index for data, plus one for errors. Each channel starts with a message that holds the
 * port number.
 */
final class WebSocketPortForward extends SimpleChannelInboundHandler<WebSocketFrame> {
    static final String PROTOCOL = "v4.channel.k8s.io";
    /** The channel numbers of more ports would not fit into one byte. */
    static final int PORTS_MAX = 127;

    private final List<Integer> ports;
    private final List<PodPage.Connection> connections;

    /** @param pages returns the responder for a port */
    WebSocketPortForward(List<Integer> ports, Function<String, PodPage> pages) {
        this.ports = ports;
        this.connections = ports.stream().map(port -> pages.apply(port.toString()).new Connection()).toList();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        for (int i = 0; i < 2 * ports.size(); i++) {
            int port = ports.get(i / 2);
            send(ctx, i, new byte[]{(byte) port, (byte) (port >> 8)});
        }
    }

    private static void send(ChannelHandlerContext ctx, int stream, byte[] bytes) {
        ctx.writeAndFlush(new BinaryWebSocketFrame(Unpooled.wrappedBuffer(new byte[]{(byte) stream}, bytes)));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, WebSocketFrame frame) {
        switch (frame) {
            case BinaryWebSocketFrame message -> {
                int stream = message.content().isReadable() ? message.content().readUnsignedByte() : 1;
                if (stream % 2 == 0 && stream / 2 < connections.size()) {
                    answer(ctx, stream, ByteBufUtil.getBytes(message.content()));
                }
            }
            case PingWebSocketFrame ping -> ctx.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
            case CloseWebSocketFrame _ -> WebSocketClose.send(ctx);
            default -> {
            }
        }
    }

    private void answer(ChannelHandlerContext ctx, int stream, byte[] request) {
        byte[] answer = connections.get(stream / 2).answer(request);
        if (answer.length > 0) {
            send(ctx, stream, answer);
        }
        if (connections.stream().allMatch(PodPage.Connection::isClosed)) {
            WebSocketClose.send(ctx);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        connections.forEach(PodPage.Connection::close);
    }
}
