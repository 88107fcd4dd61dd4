package io.myriad.apiserver.custom;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.value.Uuids;
import io.myriad.apiserver.admission.webhook.WebhookClient;
import io.myriad.apiserver.client.Endpoint;
import io.myriad.process.HeapShare;

/**
 * Converts the objects of one CustomResourceDefinition by calling its webhook. Results are cached: an object with a
 * given resource version always converts to the same result, and kube-apiserver too keeps a cache for each served
 * version. Thread-safe; methods block and must not run on event loops.
 */
public final class ConversionWebhook {
    /** The same timeout as upstream. */
    private static final int TIMEOUT_SECONDS = 30;
    /** A review has at most this many objects, and ends when it has this size. */
    static final int MAX_REVIEW_OBJECTS = 256;
    private static final int FULL_REVIEW_BYTES = 1 << 20;
    /** The number of reviews that a list has in flight. */
    private static final int PARALLEL_REVIEWS = 4;

    /** The dependencies shared by all conversion webhooks. */
    public record Dependencies(WebhookClient client, RandomGenerator random, MeterRegistry meters,
            ConvertedObjects converted) {
        public Dependencies(WebhookClient client, RandomGenerator random, MeterRegistry meters) {
            this(client, random, meters, new ConvertedObjects(HeapShare.API_CONVERSIONS.bytes()));
        }
    }

    private final Dependencies dependencies;
    private final String definition;
    private final Endpoint endpoint;
    private final String reviewVersion;

    /** @param conversion the CRD's {@code spec.conversion}, in {@code apiextensions.k8s.io/v1} */
    ConversionWebhook(String definition, JsonNode conversion, Dependencies dependencies) {
        this.dependencies = dependencies;
        this.definition = definition;
        JsonNode webhook = conversion.path("webhook");
        this.endpoint = Endpoint.of(webhook.path("clientConfig"));
        this.reviewVersion = ConversionReview.version(webhook.path("conversionReviewVersions"));
    }

    /**
     * Converts an object to another version.
     *
     * @param object the object, with its {@code apiVersion}
     * @throws StatusException if the webhook call fails or its response is invalid
     */
    ObjectNode convert(ObjectNode object, GroupVersionKind to) {
        return call(List.of(object), to).getFirst();
    }

    /** Like {@link #convert}, for an object from the store. The result is cached by UID and resource version. */
    ObjectNode read(ObjectNode object, GroupVersionKind to) {
        if (!ConvertedObjects.isCacheable(object)) {
            return convert(object, to);
        }
        byte[] known = dependencies.converted.find(this, object, to);
        if (known != null) {
            return JsonReader.read(known, null).object();
        }
        ObjectNode converted;
        try {
            converted = convert(object, to);
        } catch (StatusException e) {
            JsonNode metadata = object.path("metadata");
            throw undecodable(metadata, metadata.path("resourceVersion").asString(""), e.status().message());
        }
        dependencies.converted.keep(this, converted, to);
        return converted;
    }

    /**
     * Converts stored objects in a few reviews, as many as the cache holds. It stops at a failure, which {@link #read}
     * then reports for the object that causes it. Results stay cached if the request times out, so its repetition
     * continues the work.
     */
    void prepare(Iterator<ObjectNode> objects, GroupVersionKind to) {
        Semaphore free = new Semaphore(PARALLEL_REVIEWS);
        AtomicBoolean failed = new AtomicBoolean();
        AtomicLong room = new AtomicLong(dependencies.converted.maxListBytes());
        try {
            while (objects.hasNext() && room.get() > 0 && !failed.get()) {
                List<ObjectNode> review = nextReview(objects, to, room);
                if (!review.isEmpty()) {
                    free.acquire();
                    Thread.startVirtualThread(() -> {
                        try {
                            call(review, to).forEach(converted -> dependencies.converted.keep(this, converted, to));
                        } catch (StatusException e) {
                            failed.set(true);
                        } finally {
                            free.release();
                        }
                    });
                }
            }
            free.acquire(PARALLEL_REVIEWS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StatusException(Status.internal("interrupted"));
        }
    }

    /** Takes objects until those that are not cached fill a review, and subtracts the sizes of all from the room. */
    private List<ObjectNode> nextReview(Iterator<ObjectNode> objects, GroupVersionKind to, AtomicLong room) {
        List<ObjectNode> review = new ArrayList<>();
        long bytes = 0;
        while (objects.hasNext() && room.get() > 0 && review.size() < MAX_REVIEW_OBJECTS && bytes < FULL_REVIEW_BYTES) {
            ObjectNode object = objects.next();
            byte[] known = dependencies.converted.find(this, object, to);
            int size = (known == null ? JsonWriter.write(object) : known).length;
            room.addAndGet(-ConvertedObjects.weight(size));
            if (known == null && ConvertedObjects.isCacheable(object)) {
                review.add(object);
                bytes += size;
            }
        }
        return review;
    }

    private List<ObjectNode> call(List<ObjectNode> objects, GroupVersionKind to) {
        ObjectNode object = objects.getFirst();
        String uid = Uuids.next(dependencies.random);
        long began = System.nanoTime();
        boolean succeeded = false;
        String dependency = "conversion webhook of " + definition;
        try {
            byte[] answer;
            try {
                answer = dependencies.client.post(endpoint,
                        ConversionReview.request(reviewVersion, uid, objects, to.apiVersion()), TIMEOUT_SECONDS);
            } catch (IOException e) {
                dependencies.client.failures().failed(dependency, e);
                throw failure(object, "failed: " + e.getMessage());
            }
            List<ObjectNode> converted = ConversionReview.answer(answer, reviewVersion, uid, objects, to);
            succeeded = true;
            dependencies.client.failures().succeeded(dependency);
            return converted;
        } catch (ConversionReview.InvalidResponseException e) {
            dependencies.client.failures().failed(dependency, e);
            throw failure(object, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(object, "failed: interrupted");
        } finally {
            Timer.builder("apiserver_crd_conversion_webhook_duration_seconds").tag("crd_name", definition)
                    .tag("from_version", object.path("apiVersion").asString("")).tag("to_version", to.apiVersion())
                    .tag("succeeded", Boolean.toString(succeeded)).register(dependencies.meters)
                    .record(System.nanoTime() - began, TimeUnit.NANOSECONDS);
        }
    }

    /** Upstream reports a stored object that cannot be converted as corrupt. */
    private StatusException undecodable(JsonNode metadata, String resourceVersion, String reason) {
        int dot = definition.indexOf('.');
        String namespace = metadata.path("namespace").asString("");
        String key = "/" + definition.substring(dot + 1) + "/" + definition.substring(0, dot)
                + (namespace.isEmpty() ? "" : "/" + namespace) + "/" + metadata.path("name").asString("");
        String text = "StorageError: corrupt object, Code: 7, Key: " + key
                + ", ResourceVersion: 0, AdditionalErrorMsg: object not decodable revision=" + resourceVersion + ": "
                + reason;
        return new StatusException(new Status(StatusReason.INTERNAL_ERROR.code(), StatusReason.INTERNAL_ERROR,
                "Internal error occurred: " + text,
                new Status.Details("", "", "", "", List.of(new Status.Cause("", text, "")), 0)));
    }

    /** Upstream's conversion errors have no status reason. */
    private static StatusException failure(ObjectNode object, String reason) {
        return new StatusException(Status.of(StatusReason.UNKNOWN,
                "conversion webhook for " + ConversionReview.kind(object) + " " + reason));
    }
}
