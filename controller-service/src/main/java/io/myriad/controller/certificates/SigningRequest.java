package io.myriad.controller.certificates;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Timestamps;
import io.myriad.certificates.PemKeys;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerSpec;
import io.myriad.controller.model.ClusterInformers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * The cached fields of a CertificateSigningRequest.
 *
 * @param signer its {@code spec.signerName}
 * @param state its processing state
 * @param end when the cleaner deletes it, or null for never
 */
record SigningRequest(String uid, String signer, State state, @Nullable Instant end) {
    private static final InformerSpec<SigningRequest> INFORMER = InformerSpec.of(Resources.SIGNING_REQUESTS,
            SigningRequest::read);
    private static final Duration DECIDED = Duration.ofHours(1);
    private static final Duration PENDING = Duration.ofHours(24);

    /** The processing state of a request. */
    enum State {
        /** Waiting to be approved or denied. */
        PENDING,
        /** Waiting for the signer to issue the certificate. */
        APPROVED,
        /** Issued, denied or failed. */
        DONE
    }

    static Informer<SigningRequest> informer(ClusterInformers informers) {
        return informers.own(INFORMER);
    }

    static ApiPath path(String name) {
        return ApiPath.of(Resources.SIGNING_REQUESTS).named(name);
    }

    private static SigningRequest read(ApiObject object) {
        return of(object.tree());
    }

    static SigningRequest of(JsonNode object) {
        JsonNode status = object.path("status");
        return new SigningRequest(object.path("metadata").path("uid").asString(""),
                object.path("spec").path("signerName").asString(""), state(status),
                end(object.path("metadata").path("creationTimestamp"), status));
    }

    static State state(JsonNode status) {
        boolean approved = false;
        boolean over = !status.path("certificate").asString("").isEmpty();
        for (JsonNode condition : status.path("conditions")) {
            switch (condition.path("type").asString("")) {
                case "Approved" -> approved = true;
                case "Denied" -> over = true;
                case "Failed" -> over |= condition.path("status").asString("True").equals("True");
                default -> {}
            }
        }
        return over ? State.DONE : approved ? State.APPROVED : State.PENDING;
    }

    /**
     * Returns when to delete a request: an hour after it is issued, denied or failed, a day after its last update if it
     * is still waiting, or when its certificate expires.
     */
    private static @Nullable Instant end(JsonNode created, JsonNode status) {
        if (status.path("conditions").isEmpty()) {
            return after(created, PENDING);
        }
        String certificate = status.path("certificate").asString("");
        Instant end = null;
        for (JsonNode condition : status.path("conditions")) {
            JsonNode updated = condition.path("lastUpdateTime");
            switch (condition.path("type").asString("")) {
                case "Approved" -> {
                    end = earlier(end, after(updated, certificate.isEmpty() ? PENDING : DECIDED));
                    end = earlier(end, certificate.isEmpty() ? null : endOf(certificate));
                }
                case "Denied", "Failed" -> end = earlier(end, after(updated, DECIDED));
                default -> {}
            }
        }
        return end;
    }

    private static @Nullable Instant after(JsonNode time, Duration duration) {
        return time.isString() ? Timestamps.parse(time.asString()).plus(duration) : null;
    }

    private static @Nullable Instant earlier(@Nullable Instant one, @Nullable Instant other) {
        return one == null || other != null && other.isBefore(one) ? other : one;
    }

    private static @Nullable Instant endOf(String certificate) {
        try {
            return PemKeys.parseCertificates(decode(certificate)).getFirst().getNotAfter().toInstant();
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return null; // other signers may issue certificates that cannot be parsed here
        }
    }

    /** Decodes a base64 field that holds PEM. */
    static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), ISO_8859_1);
    }
}
