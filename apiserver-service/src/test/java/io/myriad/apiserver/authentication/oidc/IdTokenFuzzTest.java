package io.myriad.apiserver.authentication.oidc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.List;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;

import io.myriad.apiserver.authentication.Authenticator;
import io.myriad.apiserver.config.ConfigFile;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** The input is a token as it is, and also a header and claims on two lines, which the issuer signs. */
class IdTokenFuzzTest extends FuzzTarget {
    /** The keys are fetched once. No claim is mapped to groups, so no input can name an endpoint to connect to. */
    private static final String CONFIGURATION = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AuthenticationConfiguration
            jwt:
            - issuer: {url: "$BASE/cached", certificateAuthority: $CA, audiences: [app]}
              claimValidationRules: [{claim: team, requiredValue: red}, {expression: 'claims.?age.orValue(4) > 3'}]
              claimMappings:
                username: {claim: email, prefix: ''}
                groups: {expression: 'claims.?apps.roles.orValue([])'}
              userValidationRules: [{expression: 'user.groups.all(group, group != "root")'}]
            """;
    private static final String HEADER = "{\"alg\":\"ES256\",\"kid\":\"ec\"}\n";

    private final MockIssuer issuer = new MockIssuer();
    private final Authenticator authenticator = ConfigFile.decode("issuer.yaml",
            issuer.configuration(CONFIGURATION).getBytes(StandardCharsets.UTF_8),
            document -> AuthenticationConfiguration.of(document, List.of(), InstantSource.system()))
            .authenticator(new SimpleMeterRegistry());

    IdTokenFuzzTest() throws IOException, GeneralSecurityException {}

    @AfterEach
    void stop() {
        issuer.close();
    }

    @Override
    protected void accept(byte[] input) {
        assertThat(authenticator.authenticate(new Authenticator.Credentials(List.of(), text(input)))).isNull();
        String[] lines = text(input).split("\n", 2);
        authenticator.authenticate(new Authenticator.Credentials(List.of(),
                issuer.token("cached", "ES256 ec", lines[0], lines[lines.length - 1])));
    }

    @Override
    protected List<String> examples() {
        return List.of(HEADER + """
                {$VALID,"nbf":"1","iat":1.5,"jti":"a","team":"red","age":4,"email":"a","email_verified":true,
                 "apps":{"roles":["a"]},"_claim_names":{"a":"s"},"_claim_sources":{"s":{"JWT":""}}}""", """
                {"alg":"ES256","crit":["b64"],"x5c":["AAAA"],"jwk":{"kty":"RSA","n":"AQAB","e":"AQAB"}}
                {$VALID}""", "null\nnull", "e30.e30.AAAA", HEADER + "{$VALID,\"exp\":1e999999999}",
                HEADER + "{$VALID,\"team\":\"red\",\"a\":" + "[".repeat(498) + "]".repeat(498) + "}");
    }
}
