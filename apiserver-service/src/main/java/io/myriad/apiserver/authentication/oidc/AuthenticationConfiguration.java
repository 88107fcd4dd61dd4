package io.myriad.apiserver.authentication.oidc;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.nimbusds.jose.JWSAlgorithm;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.authentication.AnonymousAccess;
import io.myriad.apiserver.authentication.Authenticator;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.client.ReviewWebhook;
import io.myriad.apiserver.config.ConfigFile;
import io.myriad.apiserver.config.ConfigNode;
import io.myriad.files.TextFile;

/**
 * An {@code AuthenticationConfiguration} of {@code apiserver.config.k8s.io}: the issuers whose tokens are accepted, and
 * which requests may be anonymous. Thread-safe.
 */
public final class AuthenticationConfiguration {
    private static final List<String> TYPES = List.of("apiserver.config.k8s.io/v1 AuthenticationConfiguration",
            "apiserver.config.k8s.io/v1beta1 AuthenticationConfiguration",
            "apiserver.config.k8s.io/v1alpha1 AuthenticationConfiguration");
    private static final int MAX_ISSUERS = 64;
    private static final Duration[] LATENCY_BUCKETS = Stream
            .concat(Stream.of(Duration.ofMillis(1)), ReviewWebhook.DURATION_BUCKETS.stream()).toArray(Duration[]::new);
    /** The asymmetric signing algorithms that kube-apiserver accepts. */
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(JWSAlgorithm.RS256, JWSAlgorithm.RS384,
            JWSAlgorithm.RS512, JWSAlgorithm.ES256, JWSAlgorithm.ES384, JWSAlgorithm.ES512, JWSAlgorithm.PS256,
            JWSAlgorithm.PS384, JWSAlgorithm.PS512);

    /**
     * The values of the {@code --oidc-*} flags.
     *
     * @param usernamePrefix empty to use the issuer's URL, {@code -} for no prefix
     */
    public record Flags(String issuer, String clientId, @Nullable Path authorities, String usernameClaim,
            String usernamePrefix, String groupsClaim, String groupsPrefix, Map<String, String> requiredClaims,
            List<String> algorithms) {}

    private final Map<String, JwtAuthenticator> byIssuer;
    private final @Nullable AnonymousAccess anonymous;

    private AuthenticationConfiguration(Map<String, JwtAuthenticator> byIssuer, @Nullable AnonymousAccess anonymous) {
        this.byIssuer = Map.copyOf(byIssuer);
        this.anonymous = anonymous;
    }

    /**
     * Reads a configuration file without contacting any issuer.
     *
     * @param reserved the service account issuers, which no entry may use
     * @throws IOException if the file is unreadable or invalid; the message names the file and the field
     */
    public static AuthenticationConfiguration read(Path file, List<String> reserved, InstantSource clock)
            throws IOException {
        return ConfigFile.read(file, document -> of(document, reserved, clock));
    }

    /** Decodes and validates a document. */
    public static AuthenticationConfiguration of(ConfigNode document, List<String> reserved, InstantSource clock) {
        ConfigNode.Fields root = document.document(TYPES, "jwt", "anonymous");
        List<ConfigNode> entries = root.at("jwt").items();
        root.at("jwt").require(entries.size() <= MAX_ISSUERS, "must have at most " + MAX_ISSUERS + " items");
        JwtSettingsReader reader = new JwtSettingsReader(reserved, ALGORITHMS);
        Map<String, JwtAuthenticator> byIssuer = new HashMap<>();
        for (ConfigNode entry : entries) {
            JwtSettings settings = reader.read(entry);
            byIssuer.put(settings.issuer().url(), new JwtAuthenticator(settings, clock));
        }
        return new AuthenticationConfiguration(byIssuer,
                root.at("anonymous").isSet() ? anonymous(root.at("anonymous")) : null);
    }

    private static AnonymousAccess anonymous(ConfigNode given) {
        ConfigNode.Fields anonymous = given.fields("enabled", "conditions");
        Set<String> paths = new HashSet<>();
        for (ConfigNode condition : anonymous.at("conditions").items()) {
            paths.add(condition.fields("path").at("path").text());
        }
        boolean enabled = anonymous.at("enabled").flag();
        anonymous.at("conditions").require(enabled || paths.isEmpty(), "require enabled: true");
        return new AnonymousAccess(enabled, paths);
    }

    /**
     * Returns the configuration that flags describe. It is validated as the equivalent file.
     *
     * @throws IllegalArgumentException when the flags are invalid
     */
    public static AuthenticationConfiguration of(Flags flags, List<String> reserved, InstantSource clock)
            throws IOException {
        if (flags.clientId.isEmpty()) {
            throw new IllegalArgumentException("--oidc-issuer-url: requires --oidc-client-id");
        }
        Set<JWSAlgorithm> algorithms = new HashSet<>();
        for (String name : flags.algorithms.isEmpty() ? List.of("RS256") : flags.algorithms) {
            if (!ALGORITHMS.contains(JWSAlgorithm.parse(name))) {
                throw new IllegalArgumentException("--oidc-signing-algs: unsupported algorithm " + name);
            }
            algorithms.add(JWSAlgorithm.parse(name));
        }
        try {
            JwtSettings settings = new JwtSettingsReader(reserved, algorithms).read(ConfigNode.of(entry(flags)));
            return new AuthenticationConfiguration(Map.of(flags.issuer, new JwtAuthenticator(settings, clock)), null);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "--oidc-issuer-url and the other --oidc-* flags: " + e.getMessage(),
                    e);
        }
    }

    private static ObjectNode entry(Flags flags) throws IOException {
        ObjectNode entry = JsonNodes.FACTORY.objectNode();
        entry.putObject("issuer").put("url", flags.issuer)
                .put("certificateAuthority", flags.authorities == null ? "" : TextFile.readAscii(flags.authorities))
                .putArray("audiences").add(flags.clientId);
        String prefix = flags.usernamePrefix.isEmpty() && !flags.usernameClaim.equals("email")
                ? flags.issuer + "#"
                : flags.usernamePrefix;
        ObjectNode mappings = entry.putObject("claimMappings");
        mappings.putObject("username").put("claim", flags.usernameClaim).put("prefix",
                prefix.equals("-") ? "" : prefix);
        mappings.putObject("groups").put("claim", flags.groupsClaim).put("prefix", flags.groupsPrefix);
        ArrayNode rules = entry.putArray("claimValidationRules");
        flags.requiredClaims
                .forEach((claim, value) -> rules.addObject().put("claim", claim).put("requiredValue", value));
        return entry;
    }

    /** Returns the anonymous authentication settings; null if the configuration has none. */
    public @Nullable AnonymousAccess anonymous() {
        return anonymous;
    }

    /** Returns the authenticator for the tokens of the issuers. */
    public Authenticator authenticator(MeterRegistry metrics) {
        return credentials -> authenticate(credentials, metrics);
    }

    private @Nullable User authenticate(Authenticator.Credentials credentials, MeterRegistry metrics) {
        String bearer = credentials.bearerToken();
        IdToken token = bearer == null || byIssuer.isEmpty() ? null : IdToken.parse(bearer);
        JwtAuthenticator issuer = token == null ? null : byIssuer.get(token.issuer());
        if (token == null || issuer == null) {
            return null;
        }
        long startNanos = System.nanoTime();
        User user = issuer.authenticate(token);
        Timer.builder("apiserver_authentication_jwt_authenticator_latency_seconds")
                .tags("jwt_issuer_hash", issuer.issuerHash(), "result", user == null ? "failure" : "success")
                .serviceLevelObjectives(LATENCY_BUCKETS).register(metrics)
                .record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
        return user;
    }
}
