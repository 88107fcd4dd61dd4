package io.myriad.apiserver.authentication;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Authenticates bootstrap tokens, with which nodes join a cluster: {@code ID.SECRET}, stored in the Secret {@code
 * kube-system/bootstrap-token-ID}. Tokens that are incomplete, expired or not meant for authentication are rejected.
 */
public final class BootstrapTokens implements Authenticator {
    private static final GroupVersionResource SECRETS = new GroupVersionResource("", "v1", "secrets");
    private static final Pattern TOKEN = Pattern.compile("([a-z0-9]{6})\\.([a-z0-9]{16})");
    private static final Pattern GROUP = Pattern.compile("system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]");
    private static final String GROUPS = "system:bootstrappers";

    private final ObjectLookup lookup;
    private final InstantSource clock;

    public BootstrapTokens(ObjectLookup lookup, InstantSource clock) {
        this.lookup = lookup;
        this.clock = clock;
    }

    @Override
    public @Nullable User authenticate(Credentials credentials) {
        Matcher token = TOKEN.matcher(credentials.bearerToken() == null ? "" : credentials.bearerToken());
        if (!token.matches()) {
            return null;
        }
        String id = token.group(1);
        ObjectNode secret = lookup.cached(SECRETS, "kube-system", "bootstrap-token-" + id);
        if (secret == null || !secret.path("type").asString("").equals("bootstrap.kubernetes.io/token")
                || secret.path("metadata").has("deletionTimestamp")) {
            return null;
        }
        JsonNode data = secret.path("data");
        boolean known = MessageDigest.isEqual(text(data, "token-secret").getBytes(StandardCharsets.UTF_8),
                token.group(2).getBytes(StandardCharsets.UTF_8)) && text(data, "token-id").equals(id);
        if (!known || !text(data, "usage-bootstrap-authentication").equals("true")
                || isExpired(text(data, "expiration"))) {
            return null;
        }
        List<String> groups = new ArrayList<>(List.of(GROUPS));
        for (String group : text(data, "auth-extra-groups").split(",")) {
            if (group.isEmpty()) {
                continue;
            }
            if (!GROUP.matcher(group).matches()) {
                return null;
            }
            groups.add(group);
        }
        return new User("system:bootstrap:" + id, "", groups.stream().distinct().toList(), Map.of());
    }

    private static String text(JsonNode data, String key) {
        try {
            return new String(Base64.getDecoder().decode(data.path(key).asString("")), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Whether the token has expired; an unparsable expiration counts as expired. */
    private boolean isExpired(String expiration) {
        try {
            Instant end = expiration.isEmpty() ? Instant.MAX : OffsetDateTime.parse(expiration).toInstant();
            return !clock.instant().isBefore(end);
        } catch (DateTimeException e) {
            return true;
        }
    }
}
