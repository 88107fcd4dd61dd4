package io.myriad.hollow.server;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyVersion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.control.serving.RequestHandler;
import io.myriad.control.serving.ServerExchange;

/** Upgrades an HTTP connection to the protocol that the client requests. */
final class Upgrade {
    private static final Logger log = LoggerFactory.getLogger(Upgrade.class);

    /** Maximum WebSocket message size. Clients split larger input into several messages. */
    private static final int MESSAGE_BYTES_MAX = 1 << 20;
    private static final String STREAM_PROTOCOL = "X-Stream-Protocol-Version";

    private final Channel channel;
    private final String target;
    private final HttpHeaders headers;

    Upgrade(ServerExchange exchange) {
        this.channel = exchange.channel();
        this.target = exchange.target();
        this.headers = exchange.headers();
    }

    /** Creates the connection's handlers after the upgrade. Called on its event loop. */
    interface Handlers {
        List<ChannelHandler> of(Channel channel);
    }

    /** Whether the client offers a WebSocket with one of these subprotocols, separated by commas. */
    boolean offersWebSocket(String protocols) {
        return headers.get(HttpHeaderNames.UPGRADE, "").equalsIgnoreCase("websocket")
                && headers.containsValue(HttpHeaderNames.CONNECTION, "Upgrade", true)
                && headers.contains(HttpHeaderNames.SEC_WEBSOCKET_KEY) && offers("Sec-WebSocket-Protocol", protocols);
    }

    /** Whether the client offers SPDY with the given Kubernetes stream protocol. */
    boolean offersSpdy(String protocol) {
        return headers.get(HttpHeaderNames.UPGRADE, "").toUpperCase(Locale.ROOT).equals("SPDY/3.1")
                && offers(STREAM_PROTOCOL, protocol);
    }

    private boolean offers(String header, String protocols) {
        List<String> known = Arrays.asList(protocols.split(","));
        return headers.getAll(header).stream().flatMap(value -> Arrays.stream(value.split(","))).map(String::strip)
                .anyMatch(known::contains);
    }

    /** Whether the request has an Upgrade header. */
    boolean isRequested() {
        return headers.contains(HttpHeaderNames.UPGRADE);
    }

    /** Returns the error for a client that offers no supported protocol. */
    RequestRejectedException negotiationError() {
        return isRequested()
                ? new RequestRejectedException(403, "unable to upgrade: unable to negotiate protocol")
                : new RequestRejectedException(400, "Upgrade request required");
    }

    void toWebSocket(String protocols, Handlers handlers) {
        WebSocketServerHandshaker13 handshaker = new WebSocketServerHandshaker13(target, protocols,
                WebSocketDecoderConfig.newBuilder().maxFramePayloadLength(MESSAGE_BYTES_MAX).build());
        onEventLoop(() -> {
            handshaker.handshake(channel, new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, target,
                    Unpooled.EMPTY_BUFFER, headers, EmptyHttpHeaders.INSTANCE));
            channel.pipeline().remove(RequestHandler.class);
            channel.pipeline().addLast(new WebSocketFrameAggregator(MESSAGE_BYTES_MAX));
            handlers.of(channel).forEach(channel.pipeline()::addLast);
            channel.pipeline().addLast(new SessionGuard());
        });
    }

    void toSpdy(String protocol, Handlers handlers) {
        DefaultFullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
                HttpResponseStatus.SWITCHING_PROTOCOLS);
        response.headers().set(HttpHeaderNames.CONNECTION, "Upgrade").set(HttpHeaderNames.UPGRADE, "SPDY/3.1")
                .set(STREAM_PROTOCOL, protocol);
        onEventLoop(() -> {
            ChannelPipeline pipeline = channel.pipeline();
            channel.writeAndFlush(response);
            pipeline.remove(RequestHandler.class);
            pipeline.remove(HttpObjectAggregator.class);
            spdy().forEach(pipeline::addLast);
            handlers.of(channel).forEach(pipeline::addLast);
            pipeline.addLast(new SessionGuard());
            pipeline.remove(HttpServerCodec.class); // its buffered bytes are passed to the following handlers
        });
    }

    private void onEventLoop(Runnable switching) {
        channel.eventLoop().execute(() -> {
            try {
                if (channel.isActive()) {
                    switching.run();
                }
            } catch (RuntimeException | Error e) {
                log.warn("Failed to upgrade a connection: {}", e.toString());
                channel.close();
            }
        });
    }

    /** Returns the handlers that decode and encode SPDY frames. */
    static List<ChannelHandler> spdy() {
        return List.of(new SpdyFrameLimit(), new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
    }
}
