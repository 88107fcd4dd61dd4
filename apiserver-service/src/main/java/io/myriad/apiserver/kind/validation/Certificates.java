package io.myriad.apiserver.kind.validation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.cert.X509CertificateHolder;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.certificates.CertificateRequest;

/**
 * Validates the format of certificates in objects, but not whether they are trusted. The JDK's parser is not used, as
 * it rejects certificates without a subject.
 */
public final class Certificates {
    private static final String CERTIFICATE = PemBlock.CERTIFICATE;

    private Certificates() {}

    /** Returns warnings if the certificate and key of a TLS Secret are not a valid pair. */
    public static List<String> pairProblems(JsonNode data) {
        String certificates = decoded(data.path("tls.crt").stringValue(""));
        if (!certificates.contains("-----BEGIN " + CERTIFICATE + "-----")) {
            return List.of("tls: failed to find any PEM data in certificate input");
        }
        if (count(certificates) == 0) {
            return List.of("tls: failed to parse certificate");
        }
        String key = decoded(data.path("tls.key").stringValue(""));
        return PemBlock.all(key).stream().anyMatch(block -> block.type().endsWith("PRIVATE KEY"))
                ? List.of()
                : List.of("tls: failed to find any PEM data in key input");
    }

    /** Whether base64-encoded PEM data contains at least one parsable certificate. */
    static boolean hasSome(String encoded) {
        return PemBlock.all(decoded(encoded)).stream()
                .anyMatch(block -> block.type().equals(CERTIFICATE) && !block.headers() && block.certificate() != null);
    }

    /** Returns the number of certificates in PEM data; 0 if any of them is invalid. */
    private static int count(String pem) {
        List<PemBlock> certificates = PemBlock.all(pem).stream().filter(block -> block.type().equals(CERTIFICATE))
                .toList();
        return certificates.stream().allMatch(block -> block.certificate() != null) ? certificates.size() : 0;
    }

    /** Validates the PEM trust anchors of a ClusterTrustBundle, with upstream's messages. */
    public static List<String> anchorProblems(String pem) {
        List<String> problems = new ArrayList<>();
        Map<ByteBuffer, List<Integer>> anchors = new LinkedHashMap<>();
        List<PemBlock> blocks = PemBlock.all(pem);
        for (int i = 0; i < blocks.size(); i++) {
            PemBlock block = blocks.get(i);
            X509CertificateHolder certificate = block.certificate();
            if (!block.type().equals(CERTIFICATE)) {
                problems.add("entry " + i + " has bad block type: " + block.type());
            } else if (block.headers()) {
                problems.add("entry " + i + " has PEM block headers");
            } else if (certificate == null) {
                problems.add("entry " + i + " does not parse as X.509");
            } else if (!isAuthority(certificate)) {
                problems.add("entry " + i + " does not have the CA bit set");
            } else {
                anchors.computeIfAbsent(ByteBuffer.wrap(block.content()), content -> new ArrayList<>()).add(i);
            }
        }
        if (!problems.isEmpty()) {
            return problems;
        }
        if (anchors.isEmpty()) {
            return List.of("at least one trust anchor must be provided");
        }
        return anchors.values().stream().filter(indexes -> indexes.size() > 1)
                .map(indexes -> "duplicate trust anchor (indices " + indexes.toString().replace(",", "") + ")")
                .toList();
    }

    private static boolean isAuthority(X509CertificateHolder certificate) {
        try {
            BasicConstraints constraints = BasicConstraints.fromExtensions(certificate.getExtensions());
            return constraints != null && constraints.isCA();
        } catch (IllegalArgumentException | IllegalStateException e) {
            return false;
        }
    }

    /** Validates an issued PEM certificate chain. Returns the error, or null. */
    public static @Nullable String chainProblem(String pem) {
        List<PemBlock> blocks = PemBlock.all(pem);
        for (PemBlock block : blocks) {
            if (!block.type().equals(CERTIFICATE)) {
                return "only CERTIFICATE PEM blocks are allowed, found \"" + block.type() + "\"";
            }
            if (block.headers()) {
                return "no PEM block headers are permitted";
            }
            if (block.certificate() == null) {
                return "x509: malformed certificate";
            }
        }
        return blocks.isEmpty() ? "must contain at least one CERTIFICATE PEM block" : null;
    }

    /** Validates a PEM certificate request, including its signature. Returns the error, or null. */
    public static @Nullable String requestProblem(String pem) {
        List<PemBlock> blocks = PemBlock.all(pem);
        if (blocks.isEmpty() || !blocks.getFirst().type().equals("CERTIFICATE REQUEST")) {
            return "PEM block type must be CERTIFICATE REQUEST";
        }
        try {
            CertificateRequest request = CertificateRequest.parse(blocks.getFirst().content());
            request.verify();
            // Admission and signers use other PEM parsers, which must find the same request that is validated here.
            return request.isSame(CertificateRequest.parse(pem)) ? null : "must have a single certificate request";
        } catch (GeneralSecurityException e) {
            return e.getMessage();
        }
    }

    /** Decodes base64. Returns an empty string if it is malformed. */
    public static String decoded(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
