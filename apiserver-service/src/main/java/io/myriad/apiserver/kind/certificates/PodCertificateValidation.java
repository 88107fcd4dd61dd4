package io.myriad.apiserver.kind.certificates;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.custom.Formats;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.kind.validation.Certificates;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.PemBlock;
import io.myriad.certificates.CertificateRequest;

/** Validates a PodCertificateRequest's proof of possession, and that the issued certificate matches its key. */
final class PodCertificateValidation {
    private static final String STUB = "stubPKCS10Request";
    private static final String KEY = "pkixPublicKey";
    private static final String POSSESSION = "proofOfPossession";
    private static final int MAX_PROOF_BYTES = 10 << 10;
    private static final int MAX_CHAIN_BYTES = 100 << 10;
    private static final int SHA256_BYTES = 32;
    private static final List<String> DECISIONS = List.of("Issued", "Denied", "Failed");
    private static final Duration MIN_LIFETIME = Duration.ofHours(1);
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);
    /** The minimum distance of {@code beginRefreshAt} from both ends of the certificate's validity period. */
    private static final Duration REFRESH_MARGIN = Duration.ofMinutes(10);

    private PodCertificateValidation() {}

    /** Verifies possession of the key: by a signed stub PKCS #10 request, or by a signature over the pod's UID. */
    static void proof(Check spec) {
        boolean stub = !spec.at(STUB).empty();
        boolean key = !spec.at(KEY).empty();
        if (stub == key || key == spec.at(POSSESSION).empty()) {
            spec.invalid("exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set");
            return;
        }
        for (String field : List.of(STUB, KEY, POSSESSION)) {
            if (bytes(spec.at(field)).length > MAX_PROOF_BYTES) {
                spec.at(field).add(FieldError.tooLong(spec.at(field).path(), MAX_PROOF_BYTES));
                return;
            }
        }
        Check field = spec.at(stub ? STUB : KEY);
        PublicKey parsed = publicKey(keyInfo(spec));
        if (parsed == null) {
            invalid(field, stub ? "must be a valid PKCS#10 CSR" : "must be a valid PKIX-serialized public key");
        } else if (parsed instanceof RSAPublicKey rsa
                && !Set.of(3072, 4096).contains(Math.ceilDiv(rsa.getModulus().bitLength(), 8) * 8)) {
            invalid(field, "RSA keys must have modulus size 3072 or 4096");
        } else if (!(parsed instanceof RSAPublicKey || parsed instanceof ECPublicKey
                || parsed instanceof EdECPublicKey ed && ed.getParams().getName().equals("Ed25519"))) {
            invalid(field, "unknown public key type; supported types are Ed25519, ECDSA, and RSA");
        } else if (stub && !isSigned(bytes(field))) {
            invalid(field, "invalid signature");
        } else if (key && !isSigned(parsed, spec.at("podUID").text(), bytes(spec.at(POSSESSION)))) {
            invalid(spec.at(POSSESSION), "could not verify proof-of-possession signature");
        }
    }

    private static void invalid(Check field, String detail) {
        field.add(new FieldError(FieldError.Type.INVALID, field.path(), "Invalid value: " + detail));
    }

    private static byte[] bytes(Check base64) {
        return Certificates.decoded(base64.text()).getBytes(StandardCharsets.ISO_8859_1);
    }

    private static @Nullable SubjectPublicKeyInfo keyInfo(Check spec) {
        try {
            return spec.at(STUB).empty()
                    ? SubjectPublicKeyInfo.getInstance(bytes(spec.at(KEY)))
                    : CertificateRequest.parse(bytes(spec.at(STUB))).publicKey();
        } catch (GeneralSecurityException | RuntimeException e) {
            return null;
        }
    }

    private static @Nullable PublicKey publicKey(@Nullable SubjectPublicKeyInfo info) {
        try {
            return info == null
                    ? null
                    : new JcaPEMKeyConverter().setAlgorithmMapping(
                            X9ObjectIdentifiers.id_ecPublicKey, "EC").getPublicKey(info);
        } catch (IOException e) {
            return null;
        }
    }

    private static boolean isSigned(byte[] stub) {
        try {
            CertificateRequest.parse(stub).verify();
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static boolean isSigned(PublicKey key, String text, byte[] signature) {
        if (!(key instanceof RSAPublicKey rsa)) {
            return verifies(key instanceof ECPublicKey ? "SHA256withECDSA" : "Ed25519", null, key, text, signature);
        }
        // Go's RSA-PSS uses either the maximum salt length or the hash length.
        int longest = Math.ceilDiv(rsa.getModulus().bitLength() - 1, 8) - SHA256_BYTES - 2;
        return Set.of(longest, SHA256_BYTES).stream().anyMatch(salt -> verifies("RSASSA-PSS",
                new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, salt, 1), key, text, signature));
    }

    private static boolean verifies(String algorithm, @Nullable PSSParameterSpec parameters, PublicKey key, String text,
            byte[] signature) {
        try {
            Signature verifier = Signature.getInstance(algorithm);
            if (parameters != null) {
                verifier.setParameter(parameters);
            }
            verifier.initVerify(key);
            verifier.update(text.getBytes(StandardCharsets.UTF_8));
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * Validates a status update. The outcome is set once, and only an issued request has fields other than conditions.
     */
    static void status(Check request, JsonNode old, Instant now) {
        Check status = request.at("status");
        String decision = "";
        for (int i = 0; i < status.at("conditions").size(); i++) {
            Check condition = status.at("conditions").item(i);
            Check type = condition.at("type").oneOfAlways(DECISIONS.toArray(String[]::new));
            if (type.passed()) {
                if (!decision.isEmpty()) {
                    type.invalid("There may be at most one condition with type \"Issued\", \"Denied\", or \"Failed\"");
                }
                condition.at("status").oneOfAlways("True");
                decision = type.text();
            }
        }
        if (request.errorCount() > 0) {
            return;
        }
        if (!old.path("status").path("conditions").isEmpty()) {
            status.unchanged(old.path("status"), "immutable after PodCertificateRequest is issued, denied, or failed");
        } else if (decision.isEmpty()) {
            status.unchanged(old.path("status"),
                    "status is immutable unless transitioning to \"Issued\", \"Denied\", or \"Failed\"");
        } else if (decision.equals("Issued")) {
            issued(request.at("spec"), status, now);
        } else if (status.value().propertyNames().stream()
                .anyMatch(name -> !name.equals("conditions") && !status.at(name).empty())) {
            invalid(status,
                    "non-condition status fields must be empty when denying or failing the PodCertificateRequest");
        }
    }

    private static void issued(Check spec, Check status, Instant now) {
        Check chain = status.at("certificateChain").maxLength(MAX_CHAIN_BYTES);
        List<PemBlock> blocks = chain.passed() ? PemBlock.all(chain.text()) : List.of();
        X509CertificateHolder leaf = blocks.isEmpty() ? null : blocks.getFirst().certificate();
        if (blocks.isEmpty()) {
            chain.invalid("issued certificate chain must contain at least one certificate");
        } else if (blocks.stream().anyMatch(block -> !block.type().equals(PemBlock.CERTIFICATE))) {
            chain.invalid("issued certificate chain must consist entirely of CERTIFICATE PEM blocks");
        } else if (leaf == null) {
            chain.invalid("leaf certificate does not parse as valid X.509");
        } else if (blocks.stream().anyMatch(block -> block.certificate() == null)) {
            chain.invalid("intermediate certificate does not parse as valid X.509");
        } else if (!leaf.getSubjectPublicKeyInfo().equals(keyInfo(spec))) {
            chain.invalid("leaf certificate was not issued to the requested public key");
        } else {
            alternativeNames(chain, leaf);
            times(status, leaf.getNotBefore().toInstant(), leaf.getNotAfter().toInstant(),
                    Duration.ofSeconds(spec.at("maxExpirationSeconds").number()), now);
        }
    }

    private static void alternativeNames(Check chain, X509CertificateHolder leaf) {
        GeneralNames names;
        try {
            names = GeneralNames.fromExtensions(leaf.getExtensions(), Extension.subjectAlternativeName);
        } catch (IllegalArgumentException | IllegalStateException _) {
            chain.invalid("leaf certificate does not parse as valid X.509");
            return;
        }
        for (GeneralName name : names == null ? new GeneralName[0] : names.getNames()) {
            String text = name.getName().toString();
            if (name.getTagNo() == GeneralName.dNSName && ("." + text + ".").contains("..")) {
                chain.invalidKey(text, "leaf certificate's DNSName should not have an empty label");
            } else if (name.getTagNo() == GeneralName.rfc822Name && !Formats.matches("email", text)) {
                chain.invalidKey(text, "leaf certificate should not contain invalid EmailAddress");
            }
        }
    }

    private static void times(Check status, Instant from, Instant until, Duration longest, Instant now) {
        Check notBefore = status.at("notBefore").required("must be present and consistent with the issued certificate");
        Check notAfter = status.at("notAfter").required("must be present and consistent with the issued certificate");
        Check refresh = status.at("beginRefreshAt")
                .required("must be present and in the range [notbefore+10min, notafter-10min]");
        if (status.errorCount() > 0) {
            return;
        }
        Duration lifetime = Duration.between(from, until);
        if (!Timestamps.parse(notBefore.text()).equals(from)) {
            notBefore.invalid("must be set to the NotBefore time encoded in the leaf certificate");
        } else if (Duration.between(from, now).abs().compareTo(MAX_CLOCK_SKEW) >= 0) {
            notBefore.invalid("must be set to within 5 minutes of kube-apiserver's current time");
        } else if (!Timestamps.parse(notAfter.text()).equals(until)) {
            notAfter.invalid("must be set to the NotAfter time encoded in the leaf certificate");
        } else if (lifetime.compareTo(MIN_LIFETIME) < 0) {
            invalid(status.at("certificateChain"), "leaf certificate lifetime must be >= 1 hour");
        } else if (lifetime.compareTo(longest) > 0) {
            invalid(status.at("certificateChain"),
                    "leaf certificate lifetime must be <= spec.maxExpirationSeconds (" + longest.toSeconds() + ")");
        } else if (Timestamps.parse(refresh.text()).isBefore(from.plus(REFRESH_MARGIN))) {
            refresh.invalid("must be at least 10 minutes after status.notBefore");
        } else if (Timestamps.parse(refresh.text()).isAfter(until.minus(REFRESH_MARGIN))) {
            refresh.invalid("must be at least 10 minutes before status.notAfter");
        }
    }
}
