package io.myriad.apiserver.authentication.oidc;

import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;

import com.nimbusds.jose.JWSAlgorithm;
import org.jspecify.annotations.Nullable;

import io.myriad.cel.AdmissionExpression;

/**
 * How the tokens of one issuer are verified and mapped to users.
 *
 * @param requiredClaims claims that must have this value
 * @param claimRules conditions over {@code claims}
 * @param extra expressions for the user's extra information, by key
 * @param userRules conditions over {@code user}
 */
record JwtSettings(Issuer issuer, Map<String, String> requiredClaims, List<Rule> claimRules, ClaimMapping username,
        ClaimMapping groups, ClaimMapping uid, Map<String, ClaimMapping> extra, List<Rule> userRules) {
    /**
     * Who signs tokens, and for whom.
     *
     * @param discovery the location of its discovery document
     * @param tls trusts its server, or null for the JVM's certificate authorities
     * @param audiences a token must name one of them
     */
    record Issuer(String url, String discovery, @Nullable SSLContext tls, Set<String> audiences,
            Set<JWSAlgorithm> algorithms) {}

    /** A condition, and the message that is logged when it does not hold. */
    record Rule(AdmissionExpression expression, String message) {}
}
