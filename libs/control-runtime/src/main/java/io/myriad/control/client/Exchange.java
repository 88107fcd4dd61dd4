package io.myriad.control.client;

import java.net.URI;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StaleCache;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.wait.Backoff;
import io.myriad.control.http.Authority;

/**
 * One request with its retries. It is retried if the server rejected it because of load (429, or a response with
 * Retry-After), if it certainly was not sent (no connection), or if it is idempotent. Retries are limited in number and
 * by the request's timeout, which starts when the {@link ConcurrencyLimit} admits it.
 *
 * <p>A request is also repeated once if a 401 has led to new credentials, and a GET follows redirects within the server.
 */
final class Exchange implements ConcurrencyLimit.Request {
    private static final Backoff BACKOFF = new Backoff(50, 5_000);
    private static final int REDIRECTS_MAX = 10;

    private final Transport transport;
    private final ApiRequest request;
    private final BooleanSupplier admitted;
    private final Supplier<BufferingReceiver> receivers;
    private final long timeoutMillis;
    private final CompletableFuture<ApiResponse> result = new CompletableFuture<>();
    private volatile Transport.@Nullable Attempt running;
    private long deadlineNanos;
    private int retries;
    private int redirects;
    private String redirect = "";
    private boolean renewed;

    /** @param admitted whether the request may be sent; checked before each attempt */
    Exchange(Transport transport, ApiRequest request, BooleanSupplier admitted) {
        this(transport, request, admitted, BufferingReceiver::new);
    }

    /** @param receivers creates the receiver of each attempt */
    Exchange(Transport transport, ApiRequest request, BooleanSupplier admitted, Supplier<BufferingReceiver> receivers) {
        this.receivers = receivers;
        this.transport = transport;
        this.request = request;
        this.admitted = admitted;
        this.timeoutMillis = request.timeoutMillis() == 0
                ? transport.options().requestTimeoutMillis()
                : request.timeoutMillis();
    }

    /** Starts the request. Cancelling the future aborts it. */
    CompletableFuture<ApiResponse> start() {
        try {
            transport.limit.submit(this, false);
        } catch (TransportException e) {
            result.completeExceptionally(e);
        }
        return result;
    }

    @Override
    public @Nullable CompletableFuture<RawResponse> send() {
        if (result.isDone()) {
            return null;
        }
        if (!admitted.getAsBoolean()) {
            result.completeExceptionally(new TransportException.NotLeader(running != null));
            return null;
        }
        Transport.Attempt attempt;
        try {
            attempt = transport.attempt(request, redirect, transport.options().route().compression(), receivers.get());
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
            return null;
        }
        boolean first = running == null;
        running = attempt;
        if (first) {
            startClock();
        }
        cancelIfGivenUp();
        return attempt.answer();
    }

    private void startClock() {
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        deadlineNanos = transport.nanoTime() + timeoutNanos;
        Future<?> timeout = transport.after(timeoutNanos, this::timeIsUp);
        result.whenComplete((response, error) -> {
            timeout.cancel(false);
            cancelIfGivenUp();
        });
    }

    private void cancelIfGivenUp() {
        Transport.Attempt attempt = running;
        if (attempt != null && result.isCancelled()) {
            attempt.answer().cancel(true);
        }
    }

    private void timeIsUp() {
        Transport.Attempt attempt = Objects.requireNonNull(running);
        result.completeExceptionally(new TransportException(
                attempt.server().uri().getAuthority() + ": no response to " + request.method() + " " + request.path()
                        + " within " + timeoutMillis
                        + " ms",
                true, null));
        transport.abandon(attempt);
    }

    @Override
    public void answered(@Nullable RawResponse response, @Nullable Throwable error) {
        Transport.Attempt attempt = Objects.requireNonNull(running);
        TransportException failure = transport.finished(attempt, request, response, error);
        if (result.isDone()) {
            return;
        }
        if (failure != null) {
            boolean again = failure.mayHaveBeenSent()
                    ? request.idempotent()
                    : retries < transport.options().route().connectRetriesMax();
            retryOr(again ? backoffNanos() : -1, failure);
        } else if (response != null && response.status() >= 200 && response.status() < 300) {
            result.complete(new ApiResponse(response.status(), response.contentType(), response.body()));
        } else if (response != null && response.status() == 401 && !renewed && transport.renewCredentials(attempt)) {
            renewed = true;
            transport.limit.submit(this, true);
        } else if (response != null && !response.location().isEmpty() && request.idempotent()) {
            follow(attempt.server().uri(), response.location());
        } else if (response != null) {
            refused(attempt, response);
        }
    }

    /** Follows a redirect, unless another server would get the credentials. */
    private void follow(URI server, String location) {
        String problem;
        try {
            URI next = server.resolve(redirect.isEmpty() ? Transport.target(request, server) : redirect)
                    .resolve(location);
            if (!server.getScheme().equals(next.getScheme()) || !Authority.of(server).equals(Authority.of(next))) {
                problem = "redirected to " + Authority.of(next)
                        + "; log in again if that is a login page, or else correct the kubeconfig's server";
            } else if (++redirects > REDIRECTS_MAX) {
                problem = "stopped after " + REDIRECTS_MAX + " redirects";
            } else {
                redirect = (next.getRawPath().isEmpty() ? "/" : next.getRawPath())
                        + (next.getRawQuery() == null ? "" : "?" + next.getRawQuery());
                transport.limit.submit(this, true);
                return;
            }
        } catch (IllegalArgumentException e) {
            problem = "redirected to an invalid URL";
        }
        result.completeExceptionally(new TransportException(server.getAuthority() + ": " + problem, true, null));
    }

    private void refused(Transport.Attempt attempt, RawResponse response) {
        StatusException why = StatusReader.read(response.status(), response.body());
        // The delay that a stale server asks for does not apply to another one.
        long retryAfterSeconds = StaleCache.isCauseOf(why.status()) && transport.hasLeft(attempt) && retries == 0
                ? 0
                : response.retryAfterSeconds();
        long delay = -1;
        // A write that has timed out may have been applied, whatever the server or a proxy advises.
        if (response.overloaded() && (request.idempotent() || response.status() != StatusReason.TIMEOUT.code())) {
            // All clients get the same Retry-After, so add up to 25 % of jitter.
            long asked = TimeUnit.SECONDS.toNanos(Math.max(0, retryAfterSeconds));
            delay = Math.max(backoffNanos(), asked + (asked == 0 ? 0 : transport.random.nextLong(asked / 4 + 1)));
        }
        retryOr(delay, why);
    }

    private void retryOr(long delayNanos, RuntimeException failure) {
        boolean late = transport.nanoTime() + delayNanos - deadlineNanos > 0;
        if (delayNanos < 0 || retries >= transport.options().retriesMax() || late) {
            result.completeExceptionally(failure);
            return;
        }
        retries++;
        transport.metrics.retried();
        transport.after(delayNanos, () -> transport.limit.submit(this, true));
    }

    /** Returns the exponential backoff. Half of it is random, so that clients do not retry in lockstep. */
    private long backoffNanos() {
        return BACKOFF.jitteredNanos(retries, 0.5, transport.random);
    }
}
