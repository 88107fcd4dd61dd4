package io.myriad.apiserver.kind.certificates;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.TestKeys;
import io.myriad.apiserver.kind.validation.Certificates;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.KeyPairs;
import io.myriad.testing.FuzzTarget;

/** Certificates, certificate requests and keys in API objects. The input is tried both as PEM and as DER. */
class CertificatesFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        for (String pem : List.of(new String(input, StandardCharsets.ISO_8859_1),
                ParsedContentTest.pem("CERTIFICATE", input), ParsedContentTest.pem("CERTIFICATE REQUEST", input))) {
            Certificates.anchorProblems(pem);
            Certificates.chainProblem(pem);
            Certificates.requestProblem(pem);
        }
        String base64 = Base64.getEncoder().encodeToString(input);
        for (ObjectNode spec : List.of(JsonNodeFactory.instance.objectNode().put("stubPKCS10Request", base64),
                JsonNodeFactory.instance.objectNode().put("pkixPublicKey", base64).put("proofOfPossession", "AAAA"))) {
            PodCertificateValidation.proof(Check.of(spec, new ArrayList<>()));
        }
    }

    @Override
    protected List<String> examples() {
        return List.of("-----BEGIN A-----\n" + "a:\n".repeat(20_000), "-----BEGIN ".repeat(5_000),
                "-----BEGIN A-----\n" + ":".repeat(60_000));
    }

    @Override
    protected List<byte[]> binaryExamples() throws Exception {
        return List.of(ParsedContentTest.request(KeyPairs.generate(), "SHA256withECDSA"),
                ParsedContentTest.request(TestKeys.RSA, "SHA256withRSA"),
                KeyPairs.generate().getPublic().getEncoded(),
                "0\u0080".repeat(30_000).getBytes(StandardCharsets.ISO_8859_1),
                CertificateAuthority.create("ca", InstantSource.system()).credential().certificate().getEncoded());
    }
}
