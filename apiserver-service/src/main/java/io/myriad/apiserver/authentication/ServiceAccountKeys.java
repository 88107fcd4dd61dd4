package io.myriad.apiserver.authentication;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.cache.Caches;

/** The keys that sign and verify service account tokens. Thread-safe. */
final class ServiceAccountKeys {
    /** A token for each pod of a full cluster. An entry takes about 150 bytes. */
    private static final int MAX_VERDICTS = 262_144;

    private record Verifier(String keyId, PublicKey key, JWSVerifier verifier) {}

    private final JWSSigner signer;
    private final JWSHeader header;
    private final List<Verifier> verifiers;
    /** The ID of the key that has signed a token, or an empty one, by the token's hash. A verification costs many times as much as the rest of a short request. */
    private final Cache<HashCode, String> verdicts = Caches.withMaximumSize(MAX_VERDICTS);

    /** @throws IllegalArgumentException if a key is unusable, or no verification key matches the signing key */
    ServiceAccountKeys(PrivateKey signingKey, List<PublicKey> verificationKeys) {
        try {
            this.signer = signer(signingKey);
            List<Verifier> all = new ArrayList<>();
            for (PublicKey key : verificationKeys) {
                all.add(new Verifier(keyId(key), key, verifier(key)));
            }
            this.verifiers = List.copyOf(all);
            this.header = header(signingKey);
        } catch (JOSEException e) {
            throw new IllegalArgumentException("invalid service account key: " + e.getMessage(), e);
        }
    }

    private static JWSSigner signer(PrivateKey key) throws JOSEException {
        return switch (key) {
            case ECPrivateKey ec -> new ECDSASigner(ec);
            case RSAPrivateKey rsa -> new RSASSASigner(rsa);
            default -> throw new JOSEException(key.getAlgorithm() + " keys cannot sign tokens");
        };
    }

    private static JWSVerifier verifier(PublicKey key) throws JOSEException {
        return switch (key) {
            case ECPublicKey ec -> new ECDSAVerifier(ec);
            case RSAPublicKey rsa -> new RSASSAVerifier(rsa);
            default -> throw new JOSEException(key.getAlgorithm() + " keys cannot verify tokens");
        };
    }

    /**
     * Finds the signing key's ID by verifying a test signature with each public key, since a private key need not
     * expose its public key.
     */
    private JWSHeader header(PrivateKey signingKey) throws JOSEException {
        JWSAlgorithm algorithm = signingKey instanceof RSAPrivateKey
                ? JWSAlgorithm.RS256
                : signer.supportedJWSAlgorithms().iterator().next();
        byte[] probe = "probe".getBytes(StandardCharsets.UTF_8);
        JWSHeader bare = new JWSHeader(algorithm);
        for (Verifier verifier : verifiers) {
            if (verifier.verifier.supportedJWSAlgorithms().contains(algorithm)
                    && verifier.verifier.verify(bare, probe, signer.sign(bare, probe))) {
                return new JWSHeader.Builder(algorithm).keyID(verifier.keyId).build();
            }
        }
        throw new IllegalArgumentException(
                "no service account key file matches the service account signing key");
    }

    /** Returns the key ID as upstream computes it: the SHA-256 of the DER encoding, in unpadded base64url. */
    private static String keyId(PublicKey key) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    JWKSet toJwkSet() {
        List<JWK> keys = new ArrayList<>();
        for (Verifier verifier : verifiers) {
            switch (verifier.key) {
                case RSAPublicKey rsa -> keys.add(new RSAKey.Builder(rsa).keyUse(KeyUse.SIGNATURE)
                        .algorithm(JWSAlgorithm.RS256).keyID(verifier.keyId).build());
                case ECPublicKey ec -> {
                    Curve curve = Curve.forECParameterSpec(ec.getParams());
                    keys.add(new ECKey.Builder(curve, ec).keyUse(KeyUse.SIGNATURE)
                            .algorithm(verifier.verifier.supportedJWSAlgorithms().iterator().next())
                            .keyID(verifier.keyId).build());
                }
                default -> throw new IllegalStateException("key cannot verify signatures");
            }
        }
        return new JWKSet(keys);
    }

    /** Returns a token with these claims. */
    String sign(JWTClaimsSet claims) {
        SignedJWT token = new SignedJWT(header, claims);
        try {
            token.sign(signer);
        } catch (JOSEException e) {
            throw new StatusException(Status.internal("failed to sign token"));
        }
        return token.serialize();
    }

    /** Whether one of the keys has signed a parsed token. */
    boolean haveSigned(SignedJWT token) {
        return !signerOf(token).isEmpty();
    }

    private String signerOf(SignedJWT token) {
        return verdicts.get(Hashing.sha256().hashString(token.getParsedString(), StandardCharsets.UTF_8),
                _ -> verifiers.stream().filter(verifier -> verifies(verifier, token)).map(Verifier::keyId).findFirst()
                        .orElse(""));
    }

    boolean hasFormerKeys() {
        return verifiers.size() > 1;
    }

    /** Whether a token is of a key that only verifies. Tokens in Secrets do not name their key. */
    boolean isFormer(SignedJWT token) {
        return haveSigned(token) && !signerOf(token).equals(header.getKeyID());
    }

    private static boolean verifies(Verifier verifier, SignedJWT token) {
        String keyId = token.getHeader().getKeyID();
        try {
            return (keyId == null || keyId.equals(verifier.keyId))
                    && verifier.verifier.supportedJWSAlgorithms().contains(token.getHeader().getAlgorithm())
                    && token.verify(verifier.verifier);
        } catch (JOSEException _) {
            return false;
        }
    }
}
