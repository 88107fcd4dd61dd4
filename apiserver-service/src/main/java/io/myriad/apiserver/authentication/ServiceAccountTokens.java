package io.myriad.apiserver.authentication;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.cache.Caches;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Issues and verifies service account tokens: JWTs with the claims of kube-apiserver (KEP-1205, KEP-4193), bound to
 * the account and optionally to a pod, secret or node, and invalid once that object is gone.
 */
public final class ServiceAccountTokens implements Authenticator, TokenIssuer, MeterBinder {
    /** The kinds of objects that a token can be bound to, with their claim name and resource. */
    private enum Binding {
        POD("pod", new GroupVersionResource("", "v1", "pods"), true),
        SECRET("secret", new GroupVersionResource("", "v1", "secrets"), true),
        NODE("node", new GroupVersionResource("", "v1", "nodes"), false);

        private final String claim;
        private final GroupVersionResource resource;
        private final boolean namespaced;

        Binding(String claim, GroupVersionResource resource, boolean namespaced) {
            this.claim = claim;
            this.resource = resource;
            this.namespaced = namespaced;
        }
    }

    /**
     * The limits on token expiration.
     *
     * @param max the maximum lifetime, zero for no limit
     * @param extended whether automatically mounted tokens are extended to a year, for clients that never reload them
     */
    public record Lifetimes(Duration max, boolean extended) {}

    private record Verified(JWTClaimsSet claims, int length) {}

    private static final GroupVersionResource ACCOUNTS = new GroupVersionResource("", "v1", "serviceaccounts");
    private static final String PRIVATE_CLAIMS = "kubernetes.io";
    private static final String USER_PREFIX = "system:serviceaccount:";
    /** The issuer of legacy Secret-based tokens, which have no expiration and no audience. */
    private static final String LEGACY_ISSUER = "kubernetes/serviceaccount";
    private static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";
    private static final int TOKEN_LENGTH_LIMIT = 16 * 1024;
    /** About a token for each node. The parsed claims take twice as many bytes. */
    private static final int MAX_VERIFIED_CHARACTERS = 12 << 20;
    private static final long CLOCK_SKEW_SECONDS = 60;
    /** One hour plus seven seconds: the expiration that identifies automatically mounted tokens. */
    private static final long MOUNTED_BY_DEFAULT_SECONDS = 3607;
    private static final long EXTENDED_SECONDS = 365L * 24 * 60 * 60;

    private final List<String> issuers;
    private final List<String> audiences;
    private final Lifetimes lifetimes;
    private final ServiceAccountKeys keys;
    private final ObjectLookup lookup;
    private final InstantSource clock;
    private final LegacyTokenUses lastUses;
    /** The claims of recent tokens with a valid signature, by their hash. Each has the weight of its token's length. */
    private final Cache<HashCode, Verified> verified = Caches.withMaximumWeight(MAX_VERIFIED_CHARACTERS,
            (_, token) -> token.length);
    private final LongAdder legacyUses = new LongAdder();
    private final LongAdder staleUses = new LongAdder();
    private final LongAdder validUses = new LongAdder();

    /**
     * @param issuers the accepted {@code iss} claims; the first one is used for new tokens
     * @param audiences the audiences that this server accepts, also the default for token requests
     * @param lifetimes the limits on the expiration of new tokens
     * @param signingKey signs new tokens; its public key must be among {@code verificationKeys}
     * @param verificationKeys verify tokens
     * @param lookup reads the objects that tokens are bound to
     * @throws IllegalArgumentException if no verification key matches the signing key
     */
    public ServiceAccountTokens(List<String> issuers, List<String> audiences, Lifetimes lifetimes,
            PrivateKey signingKey, List<PublicKey> verificationKeys, ObjectLookup lookup, InstantSource clock) {
        this.issuers = List.copyOf(issuers);
        this.audiences = List.copyOf(audiences);
        this.lifetimes = lifetimes;
        this.lookup = lookup;
        this.clock = clock;
        this.lastUses = new LegacyTokenUses(lookup, clock);
        this.keys = new ServiceAccountKeys(signingKey, verificationKeys);
    }

    /** Registers the counters for legacy tokens and for stale and valid uses of extended tokens. */
    @Override
    public void bindTo(MeterRegistry registry) {
        FunctionCounter.builder("serviceaccount_legacy_tokens_total", legacyUses, LongAdder::sum).register(registry);
        FunctionCounter.builder("serviceaccount_stale_tokens_total", staleUses, LongAdder::sum).register(registry);
        FunctionCounter.builder("serviceaccount_valid_tokens_total", validUses, LongAdder::sum).register(registry);
    }

    public LegacyTokenUses lastUses() {
        return lastUses;
    }

    /** Returns the {@code iss} claim of new tokens. */
    public String issuer() {
        return issuers.getFirst();
    }

    /** Returns the signing algorithms of the verification keys. */
    public List<String> algorithms() {
        return keys().getKeys().stream().map(key -> key.getAlgorithm().getName()).distinct().toList();
    }

    /** Returns the verification keys as a JWKS for OIDC discovery. */
    public JWKSet keys() {
        return keys.toJwkSet();
    }

    @Override
    public void issue(ObjectNode request, ObjectNode account, Consumer<String> warnings) {
        JsonNode metadata = account.path("metadata");
        String namespace = metadata.path("namespace").stringValue("");
        String name = metadata.path("name").stringValue("");
        ObjectNode spec = request.withObjectProperty("spec");
        Map<String, Object> claims = new LinkedHashMap<>();
        claims.put("namespace", namespace);
        bind(spec.path("boundObjectRef"), namespace, name, claims);
        claims.put("serviceaccount", reference(name, metadata.path("uid").stringValue("")));
        List<String> wanted = new ArrayList<>();
        spec.path("audiences").forEach(audience -> wanted.add(audience.asString()));
        Instant now = clock.instant();
        long seconds = granted(spec, warnings);
        Instant expiry = now.plusSeconds(seconds);
        if (lifetimes.extended && seconds == MOUNTED_BY_DEFAULT_SECONDS && claims.containsKey(Binding.POD.claim)
                && audiences.containsAll(wanted)) {
            claims.put("warnafter", expiry.getEpochSecond());
            expiry = now.plusSeconds(EXTENDED_SECONDS);
        }
        JWTClaimsSet set = new JWTClaimsSet.Builder().issuer(issuers.getFirst())
                .subject(USER_PREFIX + namespace + ":" + name)
                .audience(wanted).issueTime(Date.from(now)).notBeforeTime(Date.from(now))
                .expirationTime(Date.from(expiry)).jwtID(UUID.randomUUID().toString())
                .claim(PRIVATE_CLAIMS, claims).build();
        ObjectNode status = request.putObject("status");
        status.put("token", keys.sign(set));
        // Report the requested expiration even for an extended token, so that kubelets refresh it as usual.
        status.put("expirationTimestamp",
                now.plusSeconds(seconds).truncatedTo(ChronoUnit.SECONDS).toString());
    }

    /** Returns the requested lifetime in seconds, capped at the maximum with a warning. */
    private long granted(ObjectNode spec, Consumer<String> warnings) {
        long requested = spec.path("expirationSeconds").longValue(0);
        long max = lifetimes.max.toSeconds();
        if (max == 0 || requested <= max) {
            return requested;
        }
        warnings.accept("requested expiration of " + requested + " seconds shortened to " + max + " seconds");
        spec.put("expirationSeconds", max);
        return max;
    }

    private void bind(JsonNode reference, String namespace, String account, Map<String, Object> claims) {
        if (!reference.isObject()) {
            return;
        }
        String kind = reference.path("apiVersion").stringValue("") + "/" + reference.path("kind").stringValue("");
        Binding binding = switch (kind) {
            case "v1/Pod" -> Binding.POD;
            case "v1/Secret" -> Binding.SECRET;
            case "v1/Node" -> Binding.NODE;
            default -> throw new StatusException(Status.badRequest("cannot bind token for serviceaccount \"" + account
                    + "\" to object of kind \"" + kind + "\""));
        };
        String name = reference.path("name").stringValue("");
        ObjectNode object = lookup.current(binding.resource, binding.namespaced ? namespace : "", name);
        if (object == null) {
            throw new StatusException(Status.notFound(binding.resource.groupResource(), name));
        }
        String uid = object.path("metadata").path("uid").stringValue("");
        String wanted = reference.path("uid").stringValue("");
        if (!wanted.isEmpty() && !wanted.equals(uid)) {
            throw new StatusException(Status.conflict(binding.resource.groupResource(), name,
                    "the UID in the bound object reference (" + wanted + ") does not match the UID in record (" + uid
                            + "). The object might have been deleted and then recreated"));
        }
        claims.put(binding.claim, reference(name, uid));
        if (binding == Binding.POD) {
            if (!object.path("spec").path("serviceAccountName").stringValue("").equals(account)) {
                throw new StatusException(Status.badRequest("cannot bind token for serviceaccount \"" + account
                        + "\" to pod running with different serviceaccount name."));
            }
            bindNodeOf(object, claims);
        }
    }

    private void bindNodeOf(ObjectNode pod, Map<String, Object> claims) {
        String nodeName = pod.path("spec").path("nodeName").stringValue("");
        if (nodeName.isEmpty()) {
            return;
        }
        ObjectNode node = lookup.cached(Binding.NODE.resource, "", nodeName);
        claims.put(Binding.NODE.claim, node == null
                ? Map.of("name", nodeName)
                : reference(nodeName, node.path("metadata").path("uid").stringValue("")));
    }

    private static Map<String, Object> reference(String name, String uid) {
        Map<String, Object> reference = new LinkedHashMap<>();
        reference.put("name", name);
        reference.put("uid", uid);
        return reference;
    }

    @Override
    public @Nullable User authenticate(Credentials credentials) {
        return review(credentials.bearerToken(), audiences);
    }

    /**
     * Authenticates a token. Returns null unless it is valid for one of the audiences.
     *
     * @param token a bearer token, or null
     * @param accepted the accepted audiences
     */
    public @Nullable User review(@Nullable String token, List<String> accepted) {
        if (token == null || token.length() > TOKEN_LENGTH_LIMIT || token.indexOf('.') < 0) {
            return null;
        }
        try {
            JWTClaimsSet claims = verifiedClaims(token);
            if (claims == null) {
                return null;
            }
            if (LEGACY_ISSUER.equals(claims.getIssuer())) {
                User user = accepted.stream().anyMatch(audiences::contains)
                        ? userOfLegacyToken(token, claims)
                        : null;
                if (user != null) {
                    legacyUses.increment();
                }
                return user;
            }
            return inTime(claims)
                    && accepted.stream().anyMatch(claims.getAudience()::contains) ? user(claims) : null;
        } catch (ParseException e) {
            return null;
        }
    }

    /** Returns the claims of a token with a known issuer and a valid signature; otherwise null. */
    private @Nullable JWTClaimsSet verifiedClaims(String token) throws ParseException {
        HashCode hash = Hashing.sha256().hashString(token, StandardCharsets.UTF_8);
        if (verified.getIfPresent(hash) instanceof Verified known) {
            return known.claims;
        }
        SignedJWT jwt = parse(token);
        JWTClaimsSet claims = jwt.getJWTClaimsSet();
        String issuer = claims.getIssuer();
        if (issuer == null || !(issuer.equals(LEGACY_ISSUER) || issuers.contains(issuer)) || !keys.haveSigned(jwt)) {
            return null;
        }
        verified.put(hash, new Verified(claims, token.length()));
        return claims;
    }

    /** Whether a token is of a verification key that does not sign. */
    public boolean isOfFormerKey(String token) {
        try {
            return keys.hasFormerKeys() && token.length() <= TOKEN_LENGTH_LIMIT
                    && keys.isFormer(parse(token));
        } catch (ParseException e) {
            return false;
        }
    }

    /** Parses header and claims. Nimbus throws unchecked exceptions for some malformed ones, such as {@code null}. */
    private static SignedJWT parse(String token) throws ParseException {
        try {
            SignedJWT jwt = SignedJWT.parse(token);
            jwt.getJWTClaimsSet();
            return jwt;
        } catch (RuntimeException e) {
            throw new ParseException("malformed token", 0);
        }
    }

    private boolean inTime(JWTClaimsSet claims) {
        Instant now = clock.instant();
        Date expiry = claims.getExpirationTime();
        Date notBefore = claims.getNotBeforeTime();
        return expiry != null && now.isBefore(expiry.toInstant())
                && (notBefore == null || !now.plusSeconds(CLOCK_SKEW_SECONDS).isBefore(notBefore.toInstant()));
    }

    private @Nullable User user(JWTClaimsSet claims) throws ParseException {
        Map<String, Object> bound = claims.getJSONObjectClaim(PRIVATE_CLAIMS);
        if (bound == null || !(bound.get("namespace") instanceof String namespace)) {
            return null;
        }
        String name = part(bound, "serviceaccount", "name");
        String uid = part(bound, "serviceaccount", "uid");
        if (!(USER_PREFIX + namespace + ":" + name).equals(claims.getSubject())
                || !inUse(metadata(ACCOUNTS, namespace, name, uid))) {
            return null;
        }
        Map<String, List<String>> extra = new LinkedHashMap<>();
        String id = claims.getJWTID();
        if (id != null) {
            extra.put(CertificateAuthenticator.CREDENTIAL_ID, List.of("JTI=" + id));
        }
        for (Binding binding : Binding.values()) {
            String boundName = part(bound, binding.claim, "name");
            String boundUid = part(bound, binding.claim, "uid");
            if (boundName.isEmpty()) {
                continue;
            }
            // As upstream, a pod-bound token stays valid when the Node is deleted; only the pod is checked.
            boolean nodeOfPod = binding == Binding.NODE && bound.containsKey(Binding.POD.claim);
            if (!nodeOfPod && !inUse(
                    metadata(binding.resource, binding.namespaced ? namespace : "", boundName, boundUid))) {
                return null;
            }
            if (binding != Binding.SECRET) {
                extra.put("authentication.kubernetes.io/" + binding.claim + "-name", List.of(boundName));
                if (!boundUid.isEmpty()) {
                    extra.put("authentication.kubernetes.io/" + binding.claim + "-uid", List.of(boundUid));
                }
            }
        }
        if (bound.get("warnafter") instanceof Number renewedBy) {
            (clock.instant().getEpochSecond() > renewedBy.longValue() ? staleUses : validUses).increment();
        }
        return new User(USER_PREFIX + namespace + ":" + name, uid,
                List.of("system:serviceaccounts", "system:serviceaccounts:" + namespace), extra);
    }

    /** Authenticates a legacy token, which is valid as long as its Secret contains it. */
    private @Nullable User userOfLegacyToken(String token, JWTClaimsSet claims) throws ParseException {
        String namespace = legacyClaim(claims, "namespace");
        String name = legacyClaim(claims, "service-account.name");
        String uid = legacyClaim(claims, "service-account.uid");
        String secretName = legacyClaim(claims, "secret.name");
        if (namespace.isEmpty() || name.isEmpty() || uid.isEmpty() || secretName.isEmpty()
                || !(USER_PREFIX + namespace + ":" + name).equals(claims.getSubject())) {
            return null;
        }
        JsonNode account = metadata(ACCOUNTS, namespace, name, uid);
        if (account == null || account.has("deletionTimestamp")) {
            return null;
        }
        ObjectNode secret = lookup.cached(Binding.SECRET.resource, namespace, secretName);
        if (secret == null || !holds(secret, token) || isInvalidated(secret)) {
            // Fall back to a live lookup: the token may be too new for the cache.
            secret = lookup.current(Binding.SECRET.resource, namespace, secretName);
        }
        if (secret == null || !holds(secret, token)) {
            return null;
        }
        // An invalidated token counts too, so that its Secret is not deleted while a client still presents it.
        lastUses.record(secret);
        return !isInvalidated(secret)
                ? new User(USER_PREFIX + namespace + ":" + name, uid,
                        List.of("system:serviceaccounts", "system:serviceaccounts:" + namespace), Map.of())
                : null;
    }

    private static String legacyClaim(JWTClaimsSet claims, String name) throws ParseException {
        String value = claims.getStringClaim(LEGACY_ISSUER + "/" + name);
        return value == null ? "" : value;
    }

    private static boolean isInvalidated(ObjectNode secret) {
        return secret.path("metadata").path("labels").has(INVALID_SINCE);
    }

    private static boolean holds(ObjectNode secret, String token) {
        String encoded = Base64.getEncoder().encodeToString(token.getBytes(StandardCharsets.UTF_8));
        JsonNode metadata = secret.path("metadata");
        return metadata.path("deletionTimestamp").isMissingNode()
                && MessageDigest.isEqual(encoded.getBytes(StandardCharsets.US_ASCII),
                        secret.path("data").path("token").stringValue("")
                                .getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the metadata of an object, or null if it does not exist or its UID differs. */
    private @Nullable JsonNode metadata(GroupVersionResource resource, String namespace, String name, String uid) {
        ObjectNode object = lookup.cached(resource, namespace, name);
        if (object == null) {
            // Fall back to a live lookup: the object may be too new for the cache.
            object = lookup.current(resource, namespace, name);
        }
        JsonNode metadata = object == null ? null : object.path("metadata");
        return metadata != null && metadata.path("uid").stringValue("").equals(uid) ? metadata : null;
    }

    /**
     * Whether tokens bound to the object are still valid. They expire after its deletion even if finalizers block it.
     */
    private boolean inUse(@Nullable JsonNode metadata) {
        if (metadata == null) {
            return false;
        }
        String deletion = metadata.path("deletionTimestamp").stringValue("");
        return deletion.isEmpty()
                || !Instant.parse(deletion).isBefore(clock.instant().minusSeconds(CLOCK_SKEW_SECONDS));
    }

    private static String part(Map<String, Object> claims, String what, String key) {
        return claims.get(what) instanceof Map<?, ?> map && map.get(key) instanceof String text ? text : "";
    }
}
