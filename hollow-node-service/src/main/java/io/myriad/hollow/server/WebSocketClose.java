package io.myriad.hollow.server;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;

/** The server's half of the WebSocket closing handshake (RFC 6455, section 5.5.1). */
final class WebSocketClose {
    private WebSocketClose() {}

    /** Sends a close frame, as the first or in reply, and then closes the connection. */
    static void send(ChannelOutboundInvoker connection) {
        connection.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE))
                .addListener(ChannelFutureListener.CLOSE);
    }
}
