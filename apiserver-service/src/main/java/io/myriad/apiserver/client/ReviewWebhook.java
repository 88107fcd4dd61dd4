package io.myriad.apiserver.client;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.wait.Backoff;

/** Sends TokenReviews or SubjectAccessReviews to the server of a kubeconfig file. Thread-safe; calls block. */
public final class ReviewWebhook {
    /** The supported versions of both kinds. */
    public static final List<String> VERSIONS = List.of("v1", "v1beta1");
    /** The longest timeout of a call. */
    public static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);

    /** Further calls fail at once, so that a webhook that hangs cannot exhaust the server's memory. */
    private static final int MAX_CALLS_IN_FLIGHT = 1024;
    private static final long MAX_RESPONSE_BYTES = 1 << 20;
    private static final int MAX_ATTEMPTS = 5;
    private static final Backoff BACKOFF = new Backoff(500, 2000);
    /** The status codes of transient failures. */
    private static final Set<Integer> RETRIED = Set.of(429, 500, 504);

    private final WebhookTarget target;
    private final GroupVersionKind kind;
    private final ObjectType type;
    private final Duration timeout;
    private final Semaphore inFlight = new Semaphore(MAX_CALLS_IN_FLIGHT);

    /**
     * @param timeout the timeout of a call, including its retries
     * @throws IOException if the kubeconfig file is unusable
     */
    public ReviewWebhook(Path kubeconfig, GroupVersionKind kind, Duration timeout) throws IOException {
        this.target = WebhookTarget.read(kubeconfig);
        this.kind = kind;
        // The status is the same in all versions.
        this.type = Objects
                .requireNonNull(Schema.builtin().kind(new GroupVersionKind(kind.group(), "v1", kind.kind())));
        this.timeout = timeout;
    }

    /**
     * Sends a review with this spec, and returns the status of the response.
     *
     * @throws IOException if the call fails or the response is not such a review; {@link HttpTimeoutException} on a timeout
     */
    public JsonNode review(ObjectNode spec) throws IOException {
        ObjectNode review = JsonNodes.FACTORY.objectNode().put("kind", kind.kind()).put("apiVersion",
                kind.apiVersion());
        review.putObject("metadata");
        review.set("spec", spec);
        if (!inFlight.tryAcquire()) {
            throw new IOException(describe(MAX_CALLS_IN_FLIGHT + " calls are already in flight"));
        }
        try {
            return status(sendWithRetries(JsonWriter.write(review)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new IOException(describe("context canceled"));
        } finally {
            inFlight.release();
        }
    }

    private byte[] sendWithRetries(byte[] body) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        for (int attempt = 1;; attempt++) {
            HttpResponse<byte[]> response = send(body, deadlineNanos);
            if (response.statusCode() / 100 == 2) {
                return response.body();
            }
            Duration delay = Duration.ofMillis(BACKOFF.delayMillis(attempt - 1));
            if (!RETRIED.contains(response.statusCode()) || attempt == MAX_ATTEMPTS
                    || deadlineNanos - System.nanoTime() <= delay.toNanos()) {
                throw new IOException(describe("unexpected status " + response.statusCode()));
            }
            Thread.sleep(delay);
        }
    }

    private HttpResponse<byte[]> send(byte[] body, long deadlineNanos) throws IOException, InterruptedException {
        CompletableFuture<HttpResponse<byte[]>> response = target.client().sendAsync(target.post(body, timeout),
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        try {
            // The client's own timeout does not cover the response body.
            return response.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw new HttpTimeoutException(describe("context deadline exceeded"));
        } catch (ExecutionException e) {
            throw new IOException(describe(HttpsClients.reason(new IOException(e))), e);
        } finally {
            response.cancel(true);
        }
    }

    private JsonNode status(byte[] body) throws IOException {
        ObjectNode review;
        try {
            review = JsonReader.read(body, type).object();
        } catch (StatusException e) {
            // The decoder's message can quote the response, which can contain a token.
            throw new IOException(describe("the response is not a valid " + kind.kind()), e);
        }
        if (!review.path("kind").stringValue(kind.kind()).equals(kind.kind())
                || !review.path("apiVersion").stringValue(kind.apiVersion()).equals(kind.apiVersion())) {
            throw new IOException(describe("the response is not a " + kind.apiVersion() + " " + kind.kind()));
        }
        return review.path("status");
    }

    private String describe(String problem) {
        return "Post \"" + target.server() + "\": " + problem;
    }
}
