package io.myriad.control.client;

import java.io.IOException;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import io.myriad.control.http.Authority;

/**
 * Posts JSON to one URL, with the route and credentials of a kubeconfig. Unlike {@link ApiClient}, it returns responses
 * of any status, and leaves retries to the caller. Thread-safe; calls block.
 */
public final class WebhookConnection implements AutoCloseable {
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    /** Closes the connections of webhooks that a reloaded configuration has replaced, once no call uses them. */
    private static final Cleaner CLEANER = Cleaner.create();
    private static final int MAX_REDIRECTS = 10;
    private static final Set<Integer> REDIRECTS_TO_GET = Set.of(301, 302, 303);
    private static final Set<Integer> REDIRECTS_WITH_BODY = Set.of(307, 308);

    /**
     * A response.
     *
     * @param retryAfterSeconds the value of the Retry-After header, or -1
     */
    @SuppressWarnings("ArrayRecordComponent") // the body is only passed on, never compared
    public record Response(int status, long retryAfterSeconds, byte[] body) {
        /** Whether client-go counts the status as success. */
        public boolean isSuccess() {
            return status >= 200 && status <= 206;
        }
    }

    /** The connection was reset or closed before the response was complete. Another one may work. */
    public static final class BrokenConnectionException extends IOException {
        private static final long serialVersionUID = 1L;

        BrokenConnectionException(String message) {
            super(message);
        }
    }

    private final URI url;
    private final Transport transport;
    private final Cleaner.Cleanable closing;

    /** @param url the URL to post to, on the server of the options and without credentials */
    public WebhookConnection(URI url, ClientOptions options) {
        this.url = url;
        this.transport = new Transport(options, new CompositeMeterRegistry(), System::nanoTime, new Random());
        this.closing = CLEANER.register(this, transport::close);
    }

    /**
     * Sends one request, and follows redirects within the server. Another server would get the credentials.
     *
     * @throws HttpTimeoutException if the response is not complete in time
     */
    public Response post(byte[] json, Duration timeout) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        ApiRequest request = ApiRequest.of("POST", "").withBody(ApiRequest.JSON, json);
        URI next = url;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            RawResponse response = send(request, next, deadlineNanos);
            boolean toGet = REDIRECTS_TO_GET.contains(response.status());
            if (response.location().isEmpty() || !(toGet || REDIRECTS_WITH_BODY.contains(response.status()))) {
                return new Response(response.status(), response.retryAfterSeconds(), response.body());
            }
            request = toGet ? ApiRequest.of("GET", "") : request;
            next = redirected(next, response.location());
        }
        throw new IOException("stopped after " + MAX_REDIRECTS + " redirects");
    }

    private URI redirected(URI from, String location) throws IOException {
        try {
            URI to = from.resolve(location);
            if (!url.getScheme().equals(to.getScheme()) || !Authority.of(url).equals(Authority.of(to))) {
                throw new IOException("redirected to another server, " + Authority.of(to));
            }
            return to;
        } catch (IllegalArgumentException e) {
            throw new IOException("redirected to an invalid URL");
        }
    }

    private RawResponse send(ApiRequest request, URI to, long deadlineNanos) throws IOException, InterruptedException {
        String target = (to.getRawPath().isEmpty() ? "/" : to.getRawPath())
                + (to.getRawQuery() == null ? "" : "?" + to.getRawQuery());
        Transport.Attempt attempt;
        try {
            attempt = transport.attempt(request, target, false, new BufferingReceiver(MAX_RESPONSE_BYTES));
        } catch (TransportException e) {
            throw new IOException(e.getMessage(), e);
        }
        try {
            RawResponse response = attempt.answer().get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (response.status() == 401) {
                transport.renewCredentials(attempt);
            }
            return response;
        } catch (TimeoutException e) {
            transport.abandon(attempt);
            throw new HttpTimeoutException("context deadline exceeded");
        } catch (ExecutionException e) {
            Throwable failure = Futures.unwrap(e.getCause());
            String message = Objects.requireNonNullElse(failure == null ? null : failure.getMessage(), e.toString());
            throw isBrokenConnection(e) ? new BrokenConnectionException(message) : new IOException(message, e);
        } finally {
            attempt.answer().cancel(true);
            Reference.reachabilityFence(this);
        }
    }

    /** A connection can also break during the handshake, so the root cause decides. */
    private static boolean isBrokenConnection(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root instanceof IOException && !(root instanceof ConnectException
                || root instanceof NoRouteToHostException || root instanceof SSLException);
    }

    @Override
    public void close() {
        closing.clean();
    }
}
