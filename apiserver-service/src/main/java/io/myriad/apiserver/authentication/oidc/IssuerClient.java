package io.myriad.apiserver.authentication.oidc;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.client.ConnectionErrors;

/** Fetches documents from an issuer. It follows redirects, except from HTTPS to HTTP. Thread-safe; calls block. */
final class IssuerClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long MAX_DOCUMENT_BYTES = 1 << 20;

    private final SSLContext tls;
    /** The HTTP client, created lazily because it starts a thread. */
    private @Nullable HttpClient client;

    /** @param tls the TLS context that trusts the issuer */
    IssuerClient(SSLContext tls) {
        this.tls = tls;
    }

    /**
     * Gets a document.
     *
     * @param token a bearer token, or empty
     * @throws IOException also for a status other than 2xx
     */
    HttpResponse<String> get(String url, String token) throws IOException {
        CompletableFuture<HttpResponse<String>> pending = client().sendAsync(request(url, token),
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8),
                        MAX_DOCUMENT_BYTES));
        try {
            HttpResponse<String> response = pending.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() / 100 != 2) {
                throw new IOException("GET " + url + ": unexpected status " + response.statusCode());
            }
            return response;
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("GET " + url + ": " + ConnectionErrors.reason(new IOException(e)), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("GET " + url + ": interrupted");
        } finally {
            pending.cancel(true);
        }
    }

    private static HttpRequest request(String url, String token) throws IOException {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
            return (token.isEmpty() ? request : request.header("Authorization", "Bearer " + token)).build();
        } catch (IllegalArgumentException e) {
            // The cause is omitted, because its message may contain the token.
            throw new IOException("GET " + url + ": invalid URL or access token");
        }
    }

    private synchronized HttpClient client() {
        if (client == null) {
            client = HttpClient.newBuilder().connectTimeout(TIMEOUT).followRedirects(HttpClient.Redirect.NORMAL)
                    .sslContext(tls).build();
        }
        return client;
    }
}
