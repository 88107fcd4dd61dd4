package io.myriad.apiserver.custom;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

import com.github.benmanes.caffeine.cache.Cache;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.cache.Caches;
import io.myriad.api.value.Uuids;
import io.myriad.apiserver.admission.webhook.WebhookClient;
import io.myriad.apiserver.client.Endpoint;

/**
 * Converts the objects of one CustomResourceDefinition by calling its webhook. Results are cached: an object with a
 * given resource version always converts to the same result, and kube-apiserver too keeps a cache for each served
 * version. Thread-safe; methods block and must not run on event loops.
 */
public final class ConversionWebhook {
    /** The same timeout as upstream. */
    private static final int TIMEOUT_SECONDS = 30;
    /** The maximum number of cached conversion results per CRD. */
    static final int MAX_CACHED = 4096;

    /** The dependencies shared by all conversion webhooks. */
    public record Dependencies(WebhookClient client, RandomGenerator random, MeterRegistry meters) {}

    private record CacheKey(String uid, String resourceVersion, String apiVersion) {}

    private final Dependencies dependencies;
    private final String definition;
    private final Endpoint endpoint;
    private final String reviewVersion;
    private final Cache<CacheKey, ObjectNode> cache = Caches.withMaximumSize(MAX_CACHED);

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
        return call(object, to);
    }

    /** Like {@link #convert}, for an object from the store. The result is cached by UID and resource version. */
    ObjectNode read(ObjectNode object, GroupVersionKind to) {
        JsonNode metadata = object.path("metadata");
        CacheKey read = new CacheKey(metadata.path("uid").asString(""), metadata.path("resourceVersion").asString(""),
                to.apiVersion());
        // An object that was just written may not have its resource version yet.
        boolean versioned = !read.uid.isEmpty() && !read.resourceVersion.isEmpty()
                && !read.resourceVersion.equals("0");
        ObjectNode known = versioned ? find(read) : null;
        if (known != null) {
            return known;
        }
        if (!versioned) {
            return call(object, to);
        }
        ObjectNode converted;
        try {
            converted = call(object, to);
        } catch (StatusException e) {
            throw undecodable(metadata, read.resourceVersion, e.status().message());
        }
        keep(read, converted.deepCopy());
        return converted;
    }

    private @Nullable ObjectNode find(CacheKey read) {
        ObjectNode found = cache.getIfPresent(read);
        return found == null ? null : found.deepCopy();
    }

    private void keep(CacheKey read, ObjectNode converted) {
        cache.put(read, converted);
    }

    private ObjectNode call(ObjectNode object, GroupVersionKind to) {
        String uid = Uuids.next(dependencies.random);
        long began = System.nanoTime();
        boolean succeeded = false;
        String dependency = "conversion webhook of " + definition;
        try {
            byte[] answer;
            try {
                answer = dependencies.client.post(endpoint,
                        ConversionReview.request(reviewVersion, uid, object, to.apiVersion()), TIMEOUT_SECONDS);
            } catch (IOException e) {
                dependencies.client.failures().failed(dependency, e);
                throw failure(object, "failed: " + e.getMessage());
            }
            ObjectNode converted = ConversionReview.answer(answer, reviewVersion, uid, object, to);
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
