package io.myriad.apiserver.authentication.oidc;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.google.common.hash.Hashing;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.authentication.CertificateAuthenticator;
import io.myriad.apiserver.authentication.User;
import io.myriad.cel.admission.ClaimValues;
import io.myriad.process.LogMarkers;

import static io.myriad.apiserver.authentication.oidc.InvalidTokenException.require;

/** Authenticates tokens of one issuer. The reason why a token was rejected is logged, but never sent to the client. */
final class JwtAuthenticator {
    private static final Logger log = LoggerFactory.getLogger(JwtAuthenticator.class);

    private final JwtSettings settings;
    private final IssuerKeys keys;
    private final DistributedClaims groups;
    private final InstantSource clock;
    private final String issuerHash;

    JwtAuthenticator(JwtSettings settings, InstantSource clock) {
        JwtSettings.Issuer issuer = settings.issuer();
        IssuerClient client = new IssuerClient(issuer.tls());
        this.settings = settings;
        this.keys = new IssuerKeys(issuer.url(), issuer.discovery(), client, clock);
        this.groups = new DistributedClaims(settings.groups().claim(), issuer, client, clock);
        this.clock = clock;
        this.issuerHash = "sha256:" + Hashing.sha256().hashString(issuer.url(), StandardCharsets.UTF_8);
    }

    /** Identifies the issuer in metrics. */
    String issuerHash() {
        return issuerHash;
    }

    /** Returns the user of a token that names this issuer; null when it is rejected. */
    @Nullable
    User authenticate(IdToken token) {
        try {
            ObjectNode claims = token.verify(settings.issuer(), keys, clock.instant());
            groups.expand(claims);
            validate(claims);
            User user = user(claims);
            hold(settings.userRules(), "user",
                    Map.of("username", user.name(), "uid", user.uid(), "groups", user.groups(), "extra", user.extra()));
            return user;
        } catch (InvalidTokenException e) {
            log.warn(LogMarkers.MAY_FLOOD, "Rejected a token issued by {}: {}", settings.issuer().url(),
                    e.getMessage());
            return null;
        }
    }

    private void validate(ObjectNode claims) throws InvalidTokenException {
        for (Map.Entry<String, String> required : settings.requiredClaims().entrySet()) {
            require(Claims.required(claims, required.getKey()).equals(required.getValue()),
                    "required claim " + required.getKey() + " is not " + required.getValue());
        }
        if (!settings.claimRules().isEmpty()) {
            hold(settings.claimRules(), "claims", ClaimValues.of(claims));
        }
        require(!settings.username().claim().equals("email") || !claims.has("email_verified")
                || claims.path("email_verified").booleanValue(false), "email not verified");
    }

    private User user(ObjectNode claims) throws InvalidTokenException {
        String name = settings.username().value(claims);
        require(!name.isEmpty() || settings.username().expression() == null, "the username is empty");
        Map<String, List<String>> extra = new LinkedHashMap<>();
        String id = claims.path("jti").stringValue("");
        if (!id.isEmpty()) {
            extra.put(CertificateAuthenticator.CREDENTIAL_ID, List.of("JTI=" + id));
        }
        for (Map.Entry<String, ClaimMapping> mapping : settings.extra().entrySet()) {
            List<String> values = mapping.getValue().values(claims);
            if (!values.isEmpty()) {
                extra.put(mapping.getKey(), values);
            }
        }
        return new User(name, settings.uid().value(claims), settings.groups().values(claims), extra);
    }

    private static void hold(List<JwtSettings.Rule> rules, String variable, Object value)
            throws InvalidTokenException {
        for (JwtSettings.Rule rule : rules) {
            require(ClaimMapping.evaluate(rule.expression(), variable, value).equals(true), rule.message());
        }
    }
}
