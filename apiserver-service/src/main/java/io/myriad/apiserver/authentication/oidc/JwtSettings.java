package io.myriad.apiserver.authentication.oidc;

import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;

import com.nimbusds.jose.JWSAlgorithm;

import io.myriad.cel.admission.AdmissionExpression;

/**
 * How the tokens of one issuer are verified and mapped to users.
 *
 * @param requiredClaims the claims that must have these values
 * @param claimRules the CEL {@code claimValidationRules}
 * @param extra the expressions for the user's {@code extra}, by key
 * @param userRules the {@code userValidationRules}
 */
record JwtSettings(Issuer issuer, Map<String, String> requiredClaims, List<Rule> claimRules, ClaimMapping username,
        ClaimMapping groups, ClaimMapping uid, Map<String, ClaimMapping> extra, List<Rule> userRules) {
    /**
     * A token issuer and the accepted audiences.
     *
     * @param discovery the URL of its discovery document
     * @param tls the TLS context that trusts it
     * @param audiences a token must have one of these audiences
     */
    record Issuer(String url, String discovery, SSLContext tls, Set<String> audiences,
            Set<JWSAlgorithm> algorithms) {}

    /** A CEL validation rule, and the message that is logged if it fails. */
    record Rule(AdmissionExpression expression, String message) {}
}
