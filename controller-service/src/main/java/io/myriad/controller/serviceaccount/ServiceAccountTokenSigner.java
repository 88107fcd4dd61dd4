package io.myriad.controller.serviceaccount;

import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;

/**
 * Signs legacy, Secret-based service account tokens. Unlike tokens from the TokenRequest API, they have no expiry or
 * audience: they are valid as long as their Secret exists, which the API server checks on each use. The claims match
 * upstream's.
 */
final class ServiceAccountTokenSigner {
    private static final String ISSUER = "kubernetes/serviceaccount";
    private static final String CLAIM = ISSUER + "/";

    private final JWSSigner signer;
    private final JWSHeader header;

    /** @throws IllegalArgumentException if the key cannot sign tokens */
    ServiceAccountTokenSigner(PrivateKey key) {
        try {
            this.signer = switch (key) {
                case ECPrivateKey ec -> new ECDSASigner(ec);
                case RSAPrivateKey rsa -> new RSASSASigner(rsa);
                default -> throw new IllegalArgumentException(
                        key.getAlgorithm() + " keys are not supported for signing tokens");
            };
        } catch (JOSEException e) {
            throw new IllegalArgumentException("cannot sign tokens with this key: " + e.getMessage(), e);
        }
        this.header = new JWSHeader(key instanceof RSAPrivateKey
                ? JWSAlgorithm.RS256
                : signer.supportedJWSAlgorithms().iterator().next());
    }

    String sign(String namespace, String account, String accountUid, String secret) {
        SignedJWT token = new SignedJWT(header, new JWTClaimsSet.Builder().issuer(ISSUER)
                .subject("system:serviceaccount:" + namespace + ":" + account).claim(CLAIM + "namespace", namespace)
                .claim(CLAIM + "secret.name", secret).claim(CLAIM + "service-account.name", account)
                .claim(CLAIM + "service-account.uid", accountUid).build());
        try {
            token.sign(signer);
        } catch (JOSEException e) {
            throw new IllegalStateException("failed to sign a token", e);
        }
        return token.serialize();
    }
}
