package io.myriad.apiserver.authentication.oidc;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

import com.github.benmanes.caffeine.cache.Cache;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.cache.Caches;

import static io.myriad.apiserver.authentication.oidc.InvalidTokenException.require;

/**
 * Resolves a claim that a verified token only refers to (OpenID Connect Core, section 5.6.2). Issuers do this for users
 * with many groups. The endpoint answers with another token, which its own issuer has signed. Thread-safe.
 */
final class DistributedClaims {
    static final String NAMES = "_claim_names";
    static final String SOURCES = "_claim_sources";

    /** The same TTL as kube-apiserver's token cache. */
    private static final Duration CACHE_TIME = Duration.ofSeconds(10);
    /** The maximum sizes of the caches. */
    private static final int MAX_VALUES = 256;
    private static final int MAX_ISSUERS = 64;

    /** A cache key. It includes the subject, because an endpoint's response may depend on the user. */
    private record Source(String subject, String endpoint, String accessToken) {}

    private record Resolved(JsonNode value, Instant until) {}

    private final String claim;
    private final JwtSettings.Issuer issuer;
    private final IssuerClient client;
    private final InstantSource clock;
    private final Cache<String, IssuerKeys> keys = Caches.withMaximumSize(MAX_ISSUERS);
    private final Cache<Source, Resolved> values = Caches.withMaximumSize(MAX_VALUES);

    /** @param claim the name of the claim to resolve; empty for none */
    DistributedClaims(String claim, JwtSettings.Issuer issuer, IssuerClient client, InstantSource clock) {
        this.claim = claim;
        this.issuer = issuer;
        this.client = client;
        this.clock = clock;
    }

    /** Resolves the claim into those of a verified token, if it is absent there and has a distributed claim source. */
    void expand(ObjectNode claims) throws InvalidTokenException {
        if (claim.isEmpty() || claims.has(claim) || !claims.has(NAMES)) {
            return;
        }
        require(claims.has(SOURCES), "claim " + SOURCES + " is not present");
        JsonNode named = claims.path(SOURCES).path(claims.path(NAMES).path(claim).stringValue(""));
        Source source = new Source(claims.path("sub").stringValue(""),
                Claims.registered(named, "endpoint").stringValue(""),
                Claims.registered(named, "access_token").stringValue(""));
        if (!claims.path(NAMES).has(claim) || source.endpoint.isEmpty()) {
            return;
        }
        Resolved resolved = values.getIfPresent(source);
        if (resolved == null || !clock.instant().isBefore(resolved.until)) {
            resolved = new Resolved(resolve(source), clock.instant().plus(CACHE_TIME));
            values.put(source, resolved);
        }
        claims.set(claim, resolved.value);
    }

    private JsonNode resolve(Source source) throws InvalidTokenException {
        IdToken token;
        try {
            token = IdToken.parse(client.get(source.endpoint, source.accessToken).body());
        } catch (IOException e) {
            throw new InvalidTokenException("failed to get distributed claim " + claim + ": " + e.getMessage());
        }
        if (token == null) {
            throw new InvalidTokenException("the endpoint of distributed claim " + claim + " returned no token");
        }
        ObjectNode claims = token.verify(issuer, keys.get(token.issuer(), url -> new IssuerKeys(url,
                url.equals(issuer.url()) ? issuer.discovery() : IssuerKeys.discovery(url), client, clock)),
                clock.instant());
        require(claims.has(claim), "the endpoint of distributed claim " + claim + " did not return it");
        return claims.path(claim);
    }
}
