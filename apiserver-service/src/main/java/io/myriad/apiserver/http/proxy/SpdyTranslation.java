package io.myriad.apiserver.http.proxy;

import java.io.IOException;
import java.util.function.Consumer;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.WebSocketHandshake;
import io.myriad.apiserver.http.stream.ChunkedBody;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.proxy.BackendRequest;
import io.myriad.apiserver.proxy.BackendResponse;
import io.myriad.apiserver.proxy.Exchange;
import io.myriad.apiserver.proxy.Route;
import io.myriad.apiserver.proxy.SpdyCommand;

/**
 * Translates a client's WebSocket to SPDY for a kubelet. Kubelets before v1.36 support neither
 * {@code v5.channel.k8s.io}, which lets clients close stdin, nor port forwarding over WebSockets.
 */
final class SpdyTranslation {
    private static final String SPDY = "SPDY/3.1";
    private static final String COMMAND = "v5.channel.k8s.io";
    /** The equivalent protocol over SPDY, which can already half-close streams. */
    private static final String SPDY_COMMAND = "v4.channel.k8s.io";

    private SpdyTranslation() {}

    /** Returns the requested subprotocol if it needs translation, or null. */
    static @Nullable String protocol(HttpCall call) {
        return WebSocketHandshake.find(call, protocol -> protocol.equals(COMMAND)
                || protocol.startsWith(SPDY + "+") && protocol.matches("[!-~]+\\.k8s\\.io"));
    }

    /**
     * Forwards a request; returns when either side has closed its connection.
     *
     * @param options the request's options, such as PodExecOptions, which select the streams
     */
    static void forward(ReverseProxy proxy, HttpCall call, Route kubelet, String protocol, ObjectNode options,
            Consumer<String> failed) {
        boolean command = protocol.equals(COMMAND);
        HttpHeaders headers = new DefaultHttpHeaders().set("Connection", "Upgrade").set("Upgrade", SPDY)
                .set("X-Stream-Protocol-Version", command ? SPDY_COMMAND : protocol.substring(SPDY.length() + 1));
        proxy.upgrade(call, kubelet, new BackendRequest("POST", kubelet.target(), headers), (response, exchange) -> {
            if (command) {
                runCommand(call, response, exchange, options);
                return;
            }
            ResponseStream client = WebSocketHandshake.openDuplex(call, protocol, exchange.upgraded());
            if (client != null) {
                ReverseProxy.tunnel(response, exchange, client, call.memory());
            }
        }, failed);
    }

    private static void runCommand(HttpCall call, BackendResponse response, Exchange exchange, ObjectNode options)
            throws IOException {
        try (SpdyCommand command = new SpdyCommand(exchange.upgraded(), options)) {
            ResponseStream client = WebSocketHandshake.openDuplex(call, COMMAND, command);
            if (client == null) {
                return;
            }
            client.onClosed(exchange::abort);
            ChunkedBody messages = new ChunkedBody(client, call.memory());
            try {
                // No message is larger than a chunk, as the decoder splits long frames.
                command.relay(response.body(), message -> {
                    messages.write(message, 0, message.length);
                    messages.flush();
                });
            } finally {
                messages.end();
            }
        }
    }
}
