package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/**
 * A request for JSON, whose response is read into memory.
 *
 * @param body the JSON to post, or null for a GET
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record JsonCall(URI url, byte @Nullable [] body, int maxResponseBytes) {
    /** A complete response. Its {@code location} is the header of that name, or empty. */
    public record Response(int status, String location, byte[] body) {}

    /**
     * Sends the request. The timeout covers everything from the resolution of a name to the end of the response.
     *
     * @param backend finds the server, and may block
     */
    public Response send(BackendClient client, Callable<Backend> backend, Duration timeout)
            throws IOException, InterruptedException {
        CompletableFuture<Exchange> started = new CompletableFuture<>();
        FutureTask<Response> response = new FutureTask<>(() -> {
            try (Exchange exchange = client.exchange(backend.call())) {
                started.complete(exchange);
                return read(exchange.send(request()));
            }
        });
        Thread.ofVirtual().name("apiserver-call").start(response);
        try {
            return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException("context deadline exceeded", e);
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e));
        } finally {
            var _ = started.thenAccept(Exchange::abort);
        }
    }

    private BackendRequest request() {
        RequestTarget target = RequestTarget
                .parse(url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()));
        HttpHeaders headers = new DefaultHttpHeaders().add("Accept", "application/json, */*")
                .add("User-Agent", "kube-apiserver-admission");
        return body == null
                ? new BackendRequest("GET", target, headers)
                : new BackendRequest("POST", target, headers.add("Content-Type", "application/json")).withBody(body);
    }

    private Response read(BackendResponse response) throws IOException {
        byte[] content = response.body().readNBytes(maxResponseBytes + 1);
        if (content.length > maxResponseBytes) {
            throw new IOException("the response is larger than " + maxResponseBytes + " bytes");
        }
        return new Response(response.status(), response.headers().get("Location", ""), content);
    }
}
