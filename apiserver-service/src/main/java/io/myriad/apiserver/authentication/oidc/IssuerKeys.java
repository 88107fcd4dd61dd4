package io.myriad.apiserver.authentication.oidc;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The signing keys of an issuer, located by its discovery document. As in kube-apiserver, they are fetched again when
 * none of them verifies a token, unless the issuer's {@code Cache-Control} says that they are still fresh. Anyone can
 * send such tokens, so concurrent requests share a fetch, and fetches are spaced out. Thread-safe.
 *
 * <p>Tokens are not refused between two fetches, since that would reject valid ones after a key rotation.
 */
final class IssuerKeys {
    private static final Duration MIN_FETCH_INTERVAL = Duration.ofMillis(250);
    /** Keys are considered stale this long before their {@code max-age} ends. */
    private static final Duration STALE_EARLY = Duration.ofSeconds(30);
    private static final Pattern MAX_AGE = Pattern.compile("(?:^|[ ,])max-age=([0-9]{1,9})(?![0-9])");

    /**
     * The result of the last fetch.
     *
     * @param keys the keys, from an earlier fetch if this one failed
     * @param failure the error message, or empty
     */
    private record Fetched(List<JWK> keys, long startNanos, Instant freshUntil, String failure) {}

    private final String issuer;
    private final String discovery;
    private final IssuerClient client;
    private final InstantSource clock;
    private final ReentrantLock fetching = new ReentrantLock();
    private volatile Fetched last = new Fetched(List.of(), System.nanoTime() - MIN_FETCH_INTERVAL.toNanos(),
            Instant.MIN, "");
    private String keysUrl = "";

    /**
     * @param issuer the issuer that the discovery document must declare
     * @param discovery the URL of the discovery document
     */
    IssuerKeys(String issuer, String discovery, IssuerClient client, InstantSource clock) {
        this.issuer = issuer;
        this.discovery = discovery;
        this.client = client;
        this.clock = clock;
    }

    /** Returns the default URL of an issuer's discovery document. */
    static String discovery(String issuer) {
        return (issuer.endsWith("/") ? issuer.substring(0, issuer.length() - 1) : issuer)
                + "/.well-known/openid-configuration";
    }

    /**
     * Whether one of the issuer's keys verifies a token.
     *
     * @throws InvalidTokenException if no cached key does and the keys cannot be fetched
     */
    boolean anyMatch(Predicate<JWK> verifies) throws InvalidTokenException {
        long arrivalNanos = System.nanoTime();
        Fetched known = last;
        if (known.keys.stream().anyMatch(verifies)) {
            return true;
        }
        if (clock.instant().isBefore(known.freshUntil)) {
            return false;
        }
        Fetched fresh = fetchedSince(arrivalNanos);
        InvalidTokenException.require(fresh.failure.isEmpty(), "failed to fetch keys: " + fresh.failure);
        return fresh.keys.stream().anyMatch(verifies);
    }

    private Fetched fetchedSince(long nanos) throws InvalidTokenException {
        try {
            fetching.lockInterruptibly();
            try {
                if (last.startNanos - nanos < 0) {
                    Thread.sleep(MIN_FETCH_INTERVAL.minusNanos(System.nanoTime() - last.startNanos));
                    Fetched fetched = fetch();
                    if (Thread.interrupted()) {
                        // Do not cache the failure: one request's timeout does not mean that the issuer is down.
                        throw new InterruptedException();
                    }
                    last = fetched;
                }
                return last;
            } finally {
                fetching.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InvalidTokenException("interrupted while fetching keys");
        }
    }

    private Fetched fetch() {
        long startNanos = System.nanoTime();
        try {
            if (keysUrl.isEmpty()) {
                keysUrl = discover();
            }
            HttpResponse<String> response = client.get(keysUrl, "");
            Matcher maxAge = MAX_AGE
                    .matcher(String.join(",", response.headers().allValues("Cache-Control")).toLowerCase(Locale.ROOT));
            Instant freshUntil = maxAge.find()
                    ? clock.instant().plusSeconds(Long.parseLong(maxAge.group(1))).minus(STALE_EARLY)
                    : Instant.MIN;
            return new Fetched(parse(response.body()), startNanos, freshUntil, "");
        } catch (IOException e) {
            return new Fetched(last.keys, startNanos, Instant.MIN, String.valueOf(e.getMessage()));
        }
    }

    private String discover() throws IOException {
        try {
            JsonNode document = JsonMapper.shared().readTree(client.get(discovery, "").body());
            String named = document.path("issuer").stringValue("");
            if (!named.equals(issuer)) {
                throw new IOException(discovery + " names the issuer \"" + named + "\", expected \"" + issuer + "\"");
            }
            return document.path("jwks_uri").stringValue("");
        } catch (JacksonException e) {
            throw new IOException("invalid JSON from " + discovery, e);
        }
    }

    private List<JWK> parse(String keySet) throws IOException {
        try {
            return JWKSet.parse(keySet).getKeys();
        } catch (ParseException | RuntimeException e) {
            // Nimbus throws unchecked exceptions for some documents, such as null.
            throw new IOException("invalid key set from " + keysUrl + ": " + e.getMessage(), e);
        }
    }
}
