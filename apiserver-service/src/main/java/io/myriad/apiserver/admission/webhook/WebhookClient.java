package io.myriad.apiserver.admission.webhook;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.client.Endpoint;
import io.myriad.apiserver.client.HttpsClients;
import io.myriad.apiserver.client.ServiceAddresses;
import io.myriad.apiserver.client.X509Metrics;
import io.myriad.files.UrlPasswords;

/**
 * Calls webhooks over HTTPS and follows redirects. Thread-safe; calls block.
 */
public final class WebhookClient {
    /** The maximum size of a webhook's response. */
    private static final long MAX_RESPONSE_BYTES = 16L << 20;
    private static final int MAX_REDIRECTS = 10;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    /** The redirect codes that preserve the method and the body. */
    private static final Set<Integer> METHOD_PRESERVING_REDIRECTS = Set.of(307, 308);

    /** Sends requests to the network. */
    interface Connector {
        CompletableFuture<HttpResponse<byte[]>> send(HttpClient client, HttpRequest request);
    }

    private final ServiceAddresses services;
    private final Connector connector;
    private final WebhookFailures failures = new WebhookFailures();
    private final X509Metrics old = new X509Metrics();
    private final HttpsClients clients = new HttpsClients(old);

    public WebhookClient(ServiceAddresses services) {
        this(services, (client, request) -> client.sendAsync(request,
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES)));
    }

    WebhookClient(ServiceAddresses services, Connector connector) {
        this.services = services;
        this.connector = connector;
    }

    /** Returns where callers record the outcome of a call, once they have read its response. */
    public WebhookFailures failures() {
        return failures;
    }

    /** Registers the client's meters. */
    public void bindTo(MeterRegistry registry) {
        old.bindTo(registry);
    }

    /**
     * Posts a review.
     *
     * @return the body of the 200 response
     * @throws IOException on a timeout or any other response; the message names the URL and the cause
     */
    public byte[] post(Endpoint endpoint, byte[] body, int timeoutSeconds) throws IOException, InterruptedException {
        return post(endpoint, body, Duration.ofSeconds(timeoutSeconds));
    }

    /** Like {@link #post(Endpoint, byte[], int)}. The webhook is told the timeout in whole seconds. */
    public byte[] post(Endpoint endpoint, byte[] body, Duration timeout) throws IOException, InterruptedException {
        URI url = URI.create(endpoint.url() + "?timeout=" + Math.max(1, timeout.toSeconds()) + "s");
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            return follow(endpoint, url, body, deadline);
        } catch (IOException e) {
            throw new IOException("Post \"" + url + "\": " + HttpsClients.reason(e), e);
        }
    }

    private byte[] follow(Endpoint endpoint, URI first, byte[] body, long deadline)
            throws IOException, InterruptedException {
        URI url = first;
        boolean post = true;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            HttpResponse<byte[]> response = ask(endpoint, url, post ? body : null, deadline);
            String location = response.headers().firstValue("Location").orElse("");
            if (!REDIRECTS.contains(response.statusCode()) || location.isEmpty()) {
                if (response.statusCode() != 200) {
                    throw new IOException("unexpected status " + response.statusCode());
                }
                return response.body();
            }
            post &= METHOD_PRESERVING_REDIRECTS.contains(response.statusCode());
            url = redirected(url, location);
        }
        throw new IOException("stopped after " + MAX_REDIRECTS + " redirects");
    }

    private static URI redirected(URI from, String location) throws IOException {
        try {
            URI to = from.resolve(location);
            if ("https".equalsIgnoreCase(to.getScheme()) && to.getHost() != null) {
                return to;
            }
        } catch (IllegalArgumentException e) {
            // Reported by the exception below.
        }
        throw new IOException("redirected to \"" + UrlPasswords.mask(location) + "\", which is not an HTTPS URL");
    }

    private HttpResponse<byte[]> ask(Endpoint endpoint, URI url, byte @Nullable [] body, long deadline)
            throws IOException, InterruptedException {
        // For a Service, verify the certificate against the Service's host name, even after a redirect.
        String host = endpoint instanceof Endpoint.Service service ? service.host() : url.getHost();
        InetSocketAddress address = endpoint instanceof Endpoint.Service service
                && url.getRawAuthority().equals(service.url().getRawAuthority())
                        ? services.find(service)
                        : services.literal(url);
        long left = deadline - System.nanoTime();
        if (left <= 0) {
            throw new IOException("context deadline exceeded");
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(address == null ? url : HttpsClients.at(address, url))
                .timeout(Duration.ofNanos(left)).header("Accept", "application/json, */*");
        if (body != null) {
            request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofByteArray(body));
        }
        CompletableFuture<HttpResponse<byte[]>> answer = connector
                .send(clients.of(new HttpsClients.Server(host, endpoint.authorities(), true)), request.build());
        try {
            // The timeout covers the whole response, not just its headers.
            return answer.get(left, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            answer.cancel(true);
            throw new IOException("context deadline exceeded", e);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause() == null ? e : e.getCause());
        }
    }
}
