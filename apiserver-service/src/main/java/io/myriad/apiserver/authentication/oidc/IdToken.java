package io.myriad.apiserver.authentication.oidc;

import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.X509CertUtils;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static io.myriad.apiserver.authentication.oidc.InvalidTokenException.require;

/**
 * A signed JWT in compact form, which is untrusted until {@link #verify} returns. Nimbus checks the signature. Its JWT
 * parser is not used, because it converts and rejects claims differently from kube-apiserver.
 */
final class IdToken {
    private static final int MAX_LENGTH = 64 << 10;
    /** The allowed clock skew for {@code nbf}. There is none for {@code exp}. */
    private static final long NOT_BEFORE_LEEWAY_SECONDS = 60;
    /** Google's tokens may name their issuer without a scheme. */
    private static final String GOOGLE = "accounts.google.com";
    private static final ObjectReader CLAIMS = JsonMapper.shared().reader();
    private static final ObjectReader HEADER = CLAIMS.with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private final JsonNode header;
    private final ObjectNode claims;
    private final byte[] signed;
    private final Base64URL signature;

    private IdToken(JsonNode header, ObjectNode claims, byte[] signed, Base64URL signature) {
        this.header = header;
        this.claims = claims;
        this.signed = signed;
        this.signature = signature;
    }

    /** Parses a token. Returns null if it is not a JWT. */
    static @Nullable IdToken parse(String text) {
        String[] parts = text.length() > MAX_LENGTH || text.contains("=") ? new String[0] : text.split("\\.", -1);
        if (parts.length != 3) {
            return null;
        }
        try {
            byte[] head = decode(parts[0]);
            byte[] payload = decode(parts[1]);
            byte[] signed = (Base64URL.encode(head) + "." + Base64URL.encode(payload))
                    .getBytes(StandardCharsets.US_ASCII);
            return CLAIMS.readTree(new String(payload, StandardCharsets.UTF_8)) instanceof ObjectNode claims
                    ? new IdToken(HEADER.readTree(new String(head, StandardCharsets.UTF_8)), claims, signed,
                            Base64URL.encode(decode(parts[2])))
                    : null;
        } catch (IllegalArgumentException | JacksonException e) {
            return null;
        }
    }

    /** Decodes base64url, ignoring line breaks, since the token of a distributed claim may end with one. */
    private static byte[] decode(String part) {
        return Base64.getUrlDecoder().decode(part.replace("\r", "").replace("\n", ""));
    }

    /** Returns the issuer that the token names; empty if it names none. */
    String issuer() {
        String issuer = Claims.registered(claims, "iss").stringValue("");
        return issuer.equals(GOOGLE) ? "https://" + GOOGLE : issuer;
    }

    /**
     * Verifies the signature, audience and validity period.
     *
     * @param keys the keys of the token's issuer
     * @return the claims
     */
    ObjectNode verify(JwtSettings.Issuer expected, IssuerKeys keys, Instant now) throws InvalidTokenException {
        JWSAlgorithm algorithm = JWSAlgorithm.parse(header.path("alg").stringValue(""));
        require(expected.algorithms().contains(algorithm), "unsupported signing algorithm");
        String keyId = Claims.text(header.path("kid"), "kid");
        Claims.text(header.path("nonce"), "nonce");
        JsonNode critical = header.path("crit");
        require(Claims.isAbsent(critical)
                || critical.isArray() && critical.valueStream().allMatch(name -> name.stringValue("").equals("b64")),
                "unsupported critical header");
        require(header.path("b64").booleanValue(true), "unencoded payloads are not supported");
        require(keys.anyMatch(key -> (keyId.isEmpty() || keyId.equals(key.getKeyID())) && isSignedBy(key, algorithm)),
                "failed to verify signature");
        checkEmbeddedKeys();
        checkTypes();
        require(!Collections.disjoint(Claims.texts(Claims.registered(claims, "aud"), "aud"), expected.audiences()),
                "unexpected audience");
        require(Claims.seconds(Claims.registered(claims, "exp"), "exp") > now.getEpochSecond(), "token is expired");
        JsonNode notBefore = Claims.registered(claims, "nbf");
        require(Claims.isAbsent(notBefore)
                || Claims.seconds(notBefore, "nbf") <= now.getEpochSecond() + NOT_BEFORE_LEEWAY_SECONDS,
                "token is not valid yet");
        return claims;
    }

    /** Keys in the header are never trusted, but must be well-formed. */
    private void checkEmbeddedKeys() throws InvalidTokenException {
        JsonNode key = header.path("jwk");
        JsonNode chain = header.path("x5c");
        require(Claims.isAbsent(chain) || chain.isArray(), "invalid x5c header");
        for (String certificate : Claims.texts(chain, "x5c")) {
            require(X509CertUtils.parse(new com.nimbusds.jose.util.Base64(certificate).decode()) != null,
                    "invalid x5c header");
        }
        try {
            require(Claims.isAbsent(key) || key.isObject() && !JWK.parse(key.toString()).isPrivate(),
                    "invalid jwk header");
        } catch (ParseException | RuntimeException e) {
            throw new InvalidTokenException("invalid jwk header");
        }
    }

    private boolean isSignedBy(JWK key, JWSAlgorithm algorithm) {
        try {
            JWSHeader plain = new JWSHeader(algorithm);
            return key instanceof AsymmetricJWK pair && new DefaultJWSVerifierFactory()
                    .createJWSVerifier(plain, pair.toPublicKey()).verify(plain, signed, signature);
        } catch (JOSEException e) {
            return false;
        }
    }

    /** The claims of OpenID Connect that are not used here must still be well-formed. */
    private void checkTypes() throws InvalidTokenException {
        for (String name : List.of("sub", "nonce", "at_hash")) {
            Claims.text(Claims.registered(claims, name), name);
        }
        JsonNode issued = Claims.registered(claims, "iat");
        if (!issued.isMissingNode()) {
            Claims.seconds(issued, "iat");
        }
        JsonNode sources = Claims.object(Claims.registered(claims, DistributedClaims.SOURCES), "_claim_sources");
        for (JsonNode source : sources) {
            for (String field : List.of("endpoint", "access_token", "JWT")) {
                Claims.text(Claims.registered(Claims.object(source, "_claim_sources"), field), field);
            }
        }
        for (Map.Entry<String, JsonNode> name : Claims
                .object(Claims.registered(claims, DistributedClaims.NAMES), "_claim_names").properties()) {
            String source = Claims.text(name.getValue(), "_claim_names");
            require(!source.isEmpty() && sources.has(source), "a distributed claim has no source");
        }
    }
}
