package io.myriad.controller.bootstrap;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Base64;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerSpec;
import io.myriad.controller.model.ClusterInformers;

/**
 * A bootstrap token for joining nodes, read from a Secret.
 *
 * @param uid the UID of the Secret
 * @param id the public token ID
 * @param secret the token secret; empty unless the token allows signing
 * @param end the expiration time, or null if it never expires
 */
record BootstrapToken(String uid, String id, String secret, @Nullable Instant end) {
    private static final InformerSpec<BootstrapToken> INFORMER = InformerSpec
            .of(Resources.SECRETS, BootstrapToken::read).in("kube-system")
            .select(Selection.fields("type=bootstrap.kubernetes.io/token"));
    private static final String NAME_PREFIX = "bootstrap-token-";

    static Informer<BootstrapToken> informer(ClusterInformers informers) {
        return informers.own(INFORMER);
    }

    private static BootstrapToken read(ApiObject secret) {
        return of(secret.tree());
    }

    static BootstrapToken of(JsonNode object) {
        JsonNode data = object.path("data");
        String id = text(data, "token-id");
        boolean signs = text(data, "usage-bootstrap-signing").equals("true") && id.matches("[a-z0-9]{6}")
                && object.path("metadata").path("name").asString("").equals(NAME_PREFIX + id);
        return new BootstrapToken(object.path("metadata").path("uid").asString(""), id,
                signs ? text(data, "token-secret") : "", end(text(data, "expiration")));
    }

    /** Parses the expiration. A token with an invalid one counts as expired. */
    private static @Nullable Instant end(String expiration) {
        try {
            return expiration.isEmpty() ? null : OffsetDateTime.parse(expiration).toInstant();
        } catch (DateTimeException e) {
            return Instant.EPOCH;
        }
    }

    private static String text(JsonNode data, String key) {
        return new String(Base64.getDecoder().decode(data.path(key).asString("")), StandardCharsets.UTF_8);
    }

    boolean expired(Instant now) {
        return end != null && !now.isBefore(end);
    }

    boolean signs(Instant now) {
        return !secret.isEmpty() && !expired(now);
    }

    /** Omits the secret, so that it is never logged. */
    @Override
    public String toString() {
        return "BootstrapToken[" + id + "]";
    }
}
