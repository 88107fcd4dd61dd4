package io.myriad.apiserver.authentication;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.client.ReviewWebhook;
import io.myriad.process.LogMarkers;

/** Authenticates bearer tokens with TokenReviews: {@code --authentication-token-webhook-config-file}. */
public final class TokenWebhook implements Authenticator {
    private static final Logger log = LoggerFactory.getLogger(TokenWebhook.class);

    /**
     * The flags of the webhook.
     *
     * @param version the version of the TokenReviews
     * @param cacheTtl how long responses are cached; failed calls are never cached
     */
    public record Settings(Path kubeconfig, String version, Duration cacheTtl) {}

    /**
     * The result of a review.
     *
     * @param user the token's user, or null if it is not valid
     * @param audiences the requested audiences for which the token is valid
     * @param error why the token could not be checked, or empty
     */
    public record Reviewed(@Nullable User user, List<String> audiences, String error) {
        private static Reviewed invalid(String error) {
            return new Reviewed(null, List.of(), error);
        }
    }

    private final TokenCache cache;
    private final List<String> apiAudiences;

    /**
     * @param apiAudiences this server's audiences, which are assumed if a response names none
     * @throws IOException if the kubeconfig file is unusable
     */
    public TokenWebhook(Settings settings, List<String> apiAudiences, InstantSource clock, MeterRegistry metrics)
            throws IOException {
        ReviewWebhook webhook = new ReviewWebhook(settings.kubeconfig(),
                new GroupVersionKind("authentication.k8s.io", settings.version(), "TokenReview"),
                ReviewWebhook.MAX_TIMEOUT);
        this.cache = new TokenCache(webhook, settings.cacheTtl(), clock, metrics);
        this.apiAudiences = List.copyOf(apiAudiences);
    }

    @Override
    public @Nullable User authenticate(Credentials credentials) {
        String token = credentials.bearerToken();
        return token == null ? null : review(token, apiAudiences).user();
    }

    /** Checks that a token is valid for one of these audiences. */
    public Reviewed review(String token, List<String> audiences) {
        JsonNode status;
        try {
            status = status(token, audiences);
        } catch (IOException e) {
            log.warn(LogMarkers.MAY_FLOOD, "Failed to call the token webhook: {}", e.getMessage());
            return Reviewed.invalid(String.valueOf(e.getMessage()));
        }
        List<String> valid = status.path("audiences").isEmpty() ? apiAudiences : strings(status.path("audiences"));
        List<String> accepted = audiences.stream().filter(valid::contains).toList();
        if (accepted.isEmpty() && !audiences.isEmpty()) {
            return Reviewed.invalid("");
        }
        if (!status.path("authenticated").booleanValue(false)) {
            return Reviewed.invalid(status.path("error").stringValue(""));
        }
        User user = user(status.path("user"));
        return user.name().isEmpty()
                ? Reviewed.invalid("the token webhook returned no username")
                : new Reviewed(user, accepted, "");
    }

    private JsonNode status(String token, List<String> audiences) throws IOException {
        ObjectNode spec = JsonNodes.FACTORY.objectNode().put("token", token);
        audiences.forEach(audience -> spec.withArrayProperty("audiences").add(audience));
        return cache.status(spec);
    }

    private static User user(JsonNode info) {
        Map<String, List<String>> extra = new LinkedHashMap<>();
        info.path("extra").forEachEntry((key, values) -> extra.put(key, strings(values)));
        return new User(info.path("username").stringValue(""), info.path("uid").stringValue(""),
                strings(info.path("groups")), extra);
    }

    private static List<String> strings(JsonNode array) {
        return array.valueStream().map(value -> value.stringValue("")).toList();
    }
}
