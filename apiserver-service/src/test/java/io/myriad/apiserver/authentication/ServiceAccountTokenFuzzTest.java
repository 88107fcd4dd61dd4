package io.myriad.apiserver.authentication;

import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.util.Base64URL;

import io.myriad.certificates.KeyPairs;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** The input is a token as it is, and also a header and claims on two lines, which are signed. */
class ServiceAccountTokenFuzzTest extends FuzzTarget {
    private static final List<String> AUDIENCES = List.of("cluster");
    private static final String HEADER = "{\"alg\":\"ES256\"}\n";

    private final KeyPair keys = KeyPairs.generate();
    private final ServiceAccountTokensTest.Objects objects = new ServiceAccountTokensTest.Objects();
    private final ServiceAccountTokens tokens = new ServiceAccountTokens(List.of("issuer"), AUDIENCES,
            new ServiceAccountTokens.Lifetimes(Duration.ZERO, false), keys.getPrivate(), List.of(keys.getPublic()),
            objects, InstantSource.system());

    ServiceAccountTokenFuzzTest() {
        objects.put("serviceaccounts", "ns", "robot", "{\"metadata\": {\"uid\": \"u\"}}");
    }

    @Override
    protected void accept(byte[] input) throws JOSEException {
        assertThat(tokens.review(text(input), AUDIENCES)).isNull();
        String[] lines = text(input).split("\n", 2);
        String signed = Base64URL.encode(lines[0]) + "." + Base64URL.encode(lines[lines.length - 1]);
        assertThat(tokens.review(signed + ".AAAA", AUDIENCES)).isNull();
        tokens.review(signed + "." + new ECDSASigner((ECPrivateKey) keys.getPrivate())
                .sign(new JWSHeader(JWSAlgorithm.ES256), signed.getBytes(StandardCharsets.US_ASCII)), AUDIENCES);
    }

    @Override
    protected List<String> examples() {
        return List.of(HEADER + """
                {"iss":"issuer","aud":["cluster"],"exp":1e11,"nbf":1,"jti":"a","sub":"system:serviceaccount:ns:robot",
                 "kubernetes.io":{"namespace":"ns","serviceaccount":{"name":"robot","uid":"u"},"warnafter":1,
                 "node":{"name":"n"}}}""", HEADER + """
                {"iss":"kubernetes/serviceaccount","kubernetes/serviceaccount/namespace":"ns"}""",
                HEADER + "{\"sub\":\"no issuer\"}", HEADER + "null", "null\n{}",
                HEADER + "{\"iss\":\"issuer\",\"exp\":1e11,\"aud\":[null]}", HEADER + "{\"a\":" + "[".repeat(10_000),
                "{\"alg\":\"ES256\",\"jwk\":{\"kty\":null},\"crit\":[null],\"x5c\":[null]}\n{}");
    }
}
