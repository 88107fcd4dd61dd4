package io.myriad.apiserver.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.wait.Backoff;
import io.myriad.control.client.WebhookConnection;

/** Sends TokenReviews or SubjectAccessReviews to the server of a kubeconfig file. Thread-safe; calls block. */
public final class ReviewWebhook {
    /** The supported versions of both kinds. */
    public static final List<String> VERSIONS = List.of("v1", "v1beta1");
    /** The longest timeout of a call. */
    public static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);
    /** The buckets of histograms of calls, which are Prometheus' defaults. */
    public static final List<Duration> DURATION_BUCKETS = LongStream
            .of(5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000).mapToObj(Duration::ofMillis).toList();

    /** Further calls fail at once, so that a webhook that hangs cannot exhaust the server's memory. */
    private static final int MAX_CALLS_IN_FLIGHT = 1024;
    private static final int MAX_ATTEMPTS = 5;
    /** The further retries after responses with Retry-After. */
    private static final int MAX_REQUESTED_RETRIES = 10;
    private static final Backoff BACKOFF = new Backoff(500, 2000);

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
     * @throws IOException if the call fails or the response is not such a review; {@link HttpTimeoutException} on a timeout,
     *         and {@link InterruptedIOException} if the thread is interrupted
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
            throw new InterruptedIOException(describe("context canceled"));
        } finally {
            inFlight.release();
        }
    }

    /** Retries what kube-apiserver retries: a broken connection, 429, and any 5xx but a 503 without Retry-After. */
    private byte[] sendWithRetries(byte[] body) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        int failures = 0;
        int requestedRetries = 0;
        while (true) {
            String problem;
            long retryAfterSeconds = -1;
            try {
                WebhookConnection.Response response = send(body, deadlineNanos);
                if (response.isSuccess()) {
                    return response.body();
                }
                problem = "unexpected status " + response.status();
                retryAfterSeconds = response.retryAfterSeconds();
                if (response.status() != 429 && (response.status() < 500
                        || (response.status() == 503 && retryAfterSeconds < 0))) {
                    throw new IOException(describe(problem));
                }
            } catch (WebhookConnection.BrokenConnectionException e) {
                problem = String.valueOf(e.getMessage());
            }
            Duration delay = retryAfterSeconds >= 0 && requestedRetries++ < MAX_REQUESTED_RETRIES
                    ? Duration.ofSeconds(retryAfterSeconds)
                    : Duration.ofMillis(BACKOFF.delayMillis(failures++));
            if (failures == MAX_ATTEMPTS || delay.compareTo(remaining(deadlineNanos)) >= 0) {
                throw new IOException(describe(problem));
            }
            Thread.sleep(delay);
        }
    }

    private static Duration remaining(long deadlineNanos) {
        return Duration.ofNanos(deadlineNanos - System.nanoTime());
    }

    private WebhookConnection.Response send(byte[] body, long deadlineNanos) throws IOException, InterruptedException {
        try {
            return target.connection().post(body, remaining(deadlineNanos));
        } catch (WebhookConnection.BrokenConnectionException e) {
            throw e;
        } catch (HttpTimeoutException e) {
            throw new HttpTimeoutException(describe(String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw new IOException(describe(String.valueOf(e.getMessage())), e);
        }
    }

    private JsonNode status(byte[] body) throws IOException {
        if (body.length == 0) {
            throw new IOException(describe("the response is empty"));
        }
        ObjectNode review;
        try {
            // As in client-go, the content decides, whatever its media type.
            review = (new String(body, StandardCharsets.UTF_8).stripLeading().startsWith("{")
                    ? JsonReader.read(body, type)
                    : YamlReader.read(body, type)).object();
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
        return "Post \"" + target.url() + "\": " + problem;
    }
}
