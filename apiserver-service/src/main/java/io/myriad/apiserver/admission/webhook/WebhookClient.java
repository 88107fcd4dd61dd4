package io.myriad.apiserver.admission.webhook;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import javax.net.ssl.SSLContext;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.client.ConnectionErrors;
import io.myriad.apiserver.client.Endpoint;
import io.myriad.apiserver.client.ServiceAddresses;
import io.myriad.apiserver.client.TlsContexts;
import io.myriad.apiserver.client.X509Metrics;
import io.myriad.apiserver.proxy.Backend;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.proxy.JsonCall;
import io.myriad.files.UrlPasswords;

/**
 * Calls webhooks over HTTPS and follows redirects. Thread-safe; calls block.
 */
public final class WebhookClient {
    /** The maximum size of a webhook's response. */
    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final int HTTPS_PORT = 443;
    private static final int MAX_REDIRECTS = 10;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    /** The redirect codes that preserve the method and the body. */
    private static final Set<Integer> METHOD_PRESERVING_REDIRECTS = Set.of(307, 308);

    private final ServiceAddresses services;
    private final BackendClient backends;
    private final WebhookFailures failures = new WebhookFailures();
    private final X509Metrics old = new X509Metrics();
    private final TlsContexts contexts = new TlsContexts(null, old);

    public WebhookClient(ServiceAddresses services, BackendClient backends) {
        this.services = services;
        this.backends = backends;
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
            throw new IOException("Post \"" + url + "\": " + ConnectionErrors.reason(e), e);
        }
    }

    private byte[] follow(Endpoint endpoint, URI first, byte[] body, long deadline)
            throws IOException, InterruptedException {
        URI url = first;
        boolean post = true;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            JsonCall.Response response = ask(endpoint, url, post ? body : null, deadline);
            String location = response.location();
            if (!REDIRECTS.contains(response.status()) || location.isEmpty()) {
                if (response.status() != 200) {
                    throw new IOException("unexpected status " + response.status());
                }
                return response.body();
            }
            post &= METHOD_PRESERVING_REDIRECTS.contains(response.status());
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

    private JsonCall.Response ask(Endpoint endpoint, URI url, byte @Nullable [] body, long deadline)
            throws IOException, InterruptedException {
        // For a Service, verify the certificate against the Service's host name, even after a redirect.
        String host = endpoint instanceof Endpoint.Service service
                ? service.host()
                : url.getHost().replace("[", "").replace("]", "");
        InetSocketAddress known = endpoint instanceof Endpoint.Service service
                && url.getRawAuthority().equals(service.url().getRawAuthority())
                        ? services.find(service)
                        : services.literal(url);
        SSLContext tls = contexts.of(new TlsContexts.Server(host, endpoint.authorities(), true));
        long left = deadline - System.nanoTime();
        if (left <= 0) {
            throw new IOException("context deadline exceeded");
        }
        return new JsonCall(url, body, MAX_RESPONSE_BYTES).send(backends,
                () -> new Backend(known == null ? resolve(url) : known, host, tls, Backend.CONNECT_TIMEOUT),
                Duration.ofNanos(left));
    }

    private static InetSocketAddress resolve(URI url) {
        return new InetSocketAddress(url.getHost(), url.getPort() < 0 ? HTTPS_PORT : url.getPort());
    }
}
