package io.myriad.control.serving;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.cache.Caches;
import io.myriad.api.tree.JsonNodes;
import io.myriad.certificates.CertificateSubject;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.TransportException;

/**
 * Authorizes the clients of a component by asking the API server (TokenReview and SubjectAccessReview). Clients
 * authenticate with a certificate or a bearer token. Decisions are cached for ten seconds, and for longer while the
 * API server does not respond: that is when metrics are needed most. Thread-safe.
 */
public final class ClientAuthorizer {
    private static final Logger log = LoggerFactory.getLogger(ClientAuthorizer.class);

    private static final GroupVersionResource TOKEN_REVIEWS = new GroupVersionResource("authentication.k8s.io", "v1",
            "tokenreviews");
    private static final GroupVersionResource ACCESS_REVIEWS = new GroupVersionResource("authorization.k8s.io", "v1",
            "subjectaccessreviews");
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int KNOWN_MAX = 256;

    /** The result of authenticating and authorizing a request. */
    public enum Decision {
        /** The request is allowed. */
        YES,
        /** The client is not authenticated. */
        UNKNOWN_CLIENT,
        /** The client is authenticated but not authorized. */
        NO,
        /** The API server did not respond to the review. */
        NOT_ANSWERED
    }

    /**
     * The attributes of a request to authorize.
     *
     * @param field the field of the SubjectAccessReview's spec that holds them
     * @param attributes the value of that field
     */
    public record Access(String field, Map<String, String> attributes) {
        /** Returns the attributes for a GET of a non-resource path. */
        public static Access toRead(String path) {
            return new Access("nonResourceAttributes", Map.of("path", path, "verb", "get"));
        }

        /**
         * Returns the attributes for a node subresource of the kubelet API, such as {@code stats}. An empty name means
         * all nodes.
         */
        public static Access ofNode(String name, String verb, String subresource) {
            return new Access("resourceAttributes", Map.of("version", "v1", "resource", "nodes", "name", name,
                    "subresource", subresource, "verb", verb));
        }
    }

    /** Sends reviews to the API server. */
    public interface Reviews {
        /** Creates a review and returns it with its status. */
        ObjectNode create(GroupVersionResource resource, ObjectNode review);
    }

    private record User(String name, List<String> groups) {}

    private record CacheKey(Object client, Access access) {}

    private record CachedDecision(Decision decision, long untilNanos) {}

    private final Reviews reviews;
    private final LongSupplier nanoTime;
    private final Cache<CacheKey, CachedDecision> known = Caches.withMaximumSize(KNOWN_MAX);

    /** @param client a client that may create TokenReviews and SubjectAccessReviews */
    public ClientAuthorizer(ApiClient client) {
        this((resource, review) -> client.create(ApiPath.of(resource), review), System::nanoTime);
    }

    /**
     * @param reviews sends the reviews
     * @param nanoTime a monotonic clock
     */
    public ClientAuthorizer(Reviews reviews, LongSupplier nanoTime) {
        this.reviews = reviews;
        this.nanoTime = nanoTime;
    }

    /**
     * Authenticates and authorizes a request. May block on the API server.
     *
     * @param certificate the verified client certificate, or null
     * @param token the bearer token, or null
     */
    public Decision authorize(@Nullable X509Certificate certificate, @Nullable String token, Access access) {
        if (certificate == null && token == null) {
            return Decision.UNKNOWN_CLIENT;
        }
        CacheKey client = new CacheKey(certificate != null ? certificate : String.valueOf(token), access);
        CachedDecision before = known.getIfPresent(client);
        if (before != null && nanoTime.getAsLong() - before.untilNanos < 0) {
            return before.decision;
        }
        Decision decision;
        try {
            User user = certificate != null ? user(certificate) : user(String.valueOf(token));
            decision = user == null ? Decision.UNKNOWN_CLIENT : ask(user, access);
        } catch (StatusException | TransportException e) {
            log.warn("Failed to authorize a client: {}", e.getMessage());
            return before == null ? Decision.NOT_ANSWERED : before.decision;
        }
        known.put(client, new CachedDecision(decision, nanoTime.getAsLong() + KEPT_NANOS));
        return decision;
    }

    /** Returns a certificate's user: the common name is the user name, and the organizations are the groups. */
    private static @Nullable User user(X509Certificate certificate) {
        CertificateSubject subject;
        try {
            subject = CertificateSubject.of(certificate);
        } catch (IllegalArgumentException e) {
            return null;
        }
        List<String> groups = new ArrayList<>(subject.organizations());
        groups.add("system:authenticated");
        return subject.commonName().isEmpty() ? null : new User(subject.commonName(), groups);
    }

    private @Nullable User user(String token) {
        ObjectNode review = JsonNodes.FACTORY.objectNode().put("apiVersion", TOKEN_REVIEWS.apiVersion())
                .put("kind", "TokenReview");
        review.putObject("spec").put("token", token);
        JsonNode status = reviews.create(TOKEN_REVIEWS, review).path("status");
        if (!status.path("authenticated").asBoolean(false)) {
            return null;
        }
        List<String> groups = new ArrayList<>();
        status.path("user").path("groups").forEach(group -> groups.add(group.asString()));
        return new User(status.path("user").path("username").asString(""), groups);
    }

    private Decision ask(User user, Access access) {
        ObjectNode review = JsonNodes.FACTORY.objectNode().put("apiVersion", ACCESS_REVIEWS.apiVersion())
                .put("kind", "SubjectAccessReview");
        ObjectNode spec = review.putObject("spec").put("user", user.name);
        user.groups.forEach(spec.putArray("groups")::add);
        ObjectNode attributes = spec.putObject(access.field);
        access.attributes.forEach(attributes::put);
        boolean allowed = reviews.create(ACCESS_REVIEWS, review).path("status").path("allowed").asBoolean(false);
        return allowed ? Decision.YES : Decision.NO;
    }
}
