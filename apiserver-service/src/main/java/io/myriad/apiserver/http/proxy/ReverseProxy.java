package io.myriad.apiserver.http.proxy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.apiserver.client.ConnectionErrors;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.SourceAddresses;
import io.myriad.apiserver.http.stream.ClientInput;
import io.myriad.apiserver.http.stream.ResponseMemory;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.proxy.BackendRequest;
import io.myriad.apiserver.proxy.BackendResponse;
import io.myriad.apiserver.proxy.Exchange;
import io.myriad.apiserver.proxy.HopByHopHeaders;
import io.myriad.apiserver.proxy.Kubelets;
import io.myriad.apiserver.proxy.RequestTarget;
import io.myriad.apiserver.proxy.Route;

/**
 * Forwards requests to kubelets, pods, Services and extension servers, including protocol upgrades.
 * {@code CredentialHeaders} has already removed their credentials. Methods block until the response has ended.
 */
public final class ReverseProxy {
    /** How long a backend may keep reading a client's data after the client has closed the tunnel. */
    private static final Duration TUNNEL_LINGER = Duration.ofSeconds(5);
    private static final String FORWARDED_FOR = "X-Forwarded-For";

    /** Sends a backend's response to the client. */
    public interface Responder {
        void respond(BackendResponse response, Exchange exchange) throws IOException;
    }

    private final BackendClient client;

    public ReverseProxy(BackendClient client) {
        this.client = client;
    }

    /** Whether a request asks for another protocol, such as SPDY or WebSocket. */
    static boolean isUpgrade(HttpCall call) {
        return !call.header("Upgrade").isEmpty() && call.headers().getAll("Connection").stream()
                .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains("upgrade"));
    }

    /**
     * Forwards a request with its method, headers and body.
     *
     * @param responder handles the response, unless the request is an upgrade
     * @param failed receives the reason if the backend fails before the client's response has started
     */
    public void forward(HttpCall call, Route route, Responder responder, Consumer<String> failed) {
        HttpHeaders headers = forwarded(call);
        BackendRequest request = new BackendRequest(call.method(), route.target(), headers);
        if (isUpgrade(call)) {
            headers.set("Connection", "Upgrade").set("Upgrade", call.header("Upgrade"));
            upgrade(call, route, request, (response, exchange) -> tunnel(response, exchange,
                    call.tunnel(response.headers(), exchange.upgraded()), call.memory()), failed);
            return;
        }
        headers.set("X-Forwarded-Uri", RequestTarget.parse(call.target()).path());
        ClientInput upload = call.upload();
        send(call, route, upload == null ? request.withBody(call.body()) : request.withBody(upload, upload.length()),
                (response, exchange) -> {
                    if (response.status() == BackendResponse.SWITCHING_PROTOCOLS) {
                        throw new IOException("backend switched protocols without being asked to");
                    }
                    responder.respond(response, exchange);
                }, failed);
    }

    private static HttpHeaders forwarded(HttpCall call) {
        HttpHeaders headers = HopByHopHeaders.without(call.headers()).remove(Kubelets.NODE_HEADER);
        List<String> clients = new ArrayList<>(headers.getAll(FORWARDED_FOR));
        if (call.remoteAddress() instanceof InetSocketAddress remote && remote.getAddress() != null) {
            clients.add(SourceAddresses.format(remote.getAddress()));
            headers.set(FORWARDED_FOR, String.join(", ", clients));
        }
        return headers;
    }

    /**
     * Sends an upgrade request to a backend. An error response is passed on to the client.
     *
     * @param switched takes over once the backend has switched protocols
     */
    void upgrade(HttpCall call, Route route, BackendRequest request, Responder switched, Consumer<String> failed) {
        send(call, route, request, (response, exchange) -> {
            if (response.status() == BackendResponse.SWITCHING_PROTOCOLS) {
                call.becomeLongRunning();
                switched.respond(response, exchange);
            } else if (response.status() < 400) {
                throw new IOException("invalid upgrade response: status code " + response.status());
            } else {
                call.closeConnectionGracefully();
                ProxiedResponse.send(response, exchange, call);
            }
        }, failed);
    }

    /** Sends a backend request on behalf of a client, and cancels it if the client disconnects. */
    void send(HttpCall call, Route route, BackendRequest request, Responder responder, Consumer<String> failed) {
        route.headers().names().forEach(request.headers()::remove);
        request.headers().add(route.headers());
        try (Exchange exchange = client.exchange(route.backend())) {
            call.onAbandoned(exchange::abort);
            responder.respond(exchange.send(request), exchange);
        } catch (IOException e) {
            if (!call.responseStarted()) {
                failed.accept(ConnectionErrors.reason(e));
            }
        }
    }

    /** Copies what an upgraded backend sends to the client, until either of them closes its connection. */
    static void tunnel(BackendResponse response, Exchange exchange, ResponseStream client, ResponseMemory memory)
            throws IOException {
        client.onClosed(() -> client.loop().schedule(exchange::abort, TUNNEL_LINGER.toMillis(), TimeUnit.MILLISECONDS));
        ProxiedResponse.copy(response.body(), client, memory, true);
    }
}
