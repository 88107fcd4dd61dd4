package io.myriad.apiserver.kind.certificates;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import javax.security.auth.x500.X500Principal;

import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.apiserver.TestKeys;
import io.myriad.apiserver.kind.core.CoreStrategies;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Certificates;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.CertificateRequest;
import io.myriad.certificates.CertificateSigner;
import io.myriad.certificates.KeyPairs;
import io.myriad.certificates.Pem;

import static org.assertj.core.api.Assertions.assertThat;

/** Fields whose bytes or text have a format of their own, which kube-apiserver parses. */
class ParsedContentTest {
    private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    private final Strategy signingRequests = new SigningRequestStrategy(() -> NOW);
    private final Strategy podRequests = CertificateStrategies.podCertificateRequest(() -> NOW);
    private final KeyPair keys = KeyPairs.generate();

    @TempDir
    private Path directory;

    static byte[] request(KeyPair keys, String algorithm) throws Exception {
        return new JcaPKCS10CertificationRequestBuilder(new X500Principal("CN=jane"), keys.getPublic())
                .build(new JcaContentSignerBuilder(algorithm).build(keys.getPrivate())).getEncoded();
    }

    static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + type
                + "-----\n";
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static String base64(String text) {
        return base64(text.getBytes(StandardCharsets.UTF_8));
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text);
    }

    private static List<String> fields(List<FieldError> errors) {
        return errors.stream().map(FieldError::field).toList();
    }

    private static byte[] forged(byte[] request) {
        byte[] forged = request.clone();
        forged[forged.length - 1] ^= 1;
        return forged;
    }

    private static ObjectNode signingRequest(String pem) {
        return json("""
                {"spec": {"request": "%s", "signerName": "example.com/own", "usages": ["client auth"]}}"""
                .formatted(base64(pem)));
    }

    @ParameterizedTest
    @CsvSource({"EC,SHA256withECDSA", "Ed25519,Ed25519", "RSA,SHA256withRSA", "RSA,SHA1withRSA"})
    void aSigningRequestIsParsedAndVerified(String type, String algorithm) throws Exception {
        KeyPair pair = type.equals("RSA")
                ? TestKeys.RSA
                : KeyPairGenerator.getInstance(type).generateKeyPair();
        byte[] request = request(pair, algorithm);

        assertThat(signingRequests.validateCreate(signingRequest("text\n" + pem("CERTIFICATE REQUEST", request))))
                .isEmpty();
        for (String invalid : List.of(pem("CERTIFICATE REQUEST", forged(request)),
                pem("CERTIFICATE REQUEST", new byte[5]), pem("NEW CERTIFICATE REQUEST", request),
                pem("OTHER", request) + pem("CERTIFICATE REQUEST", request))) {
            assertThat(fields(signingRequests.validateCreate(signingRequest(invalid)))).containsExactly("spec.request");
        }
    }

    @Test
    void anIssuedCertificateHasNoOtherBlocks() {
        String certificate = Pem.encode(CertificateAuthority.create("ca", () -> NOW).credential().certificate());

        assertThat(Certificates.chainProblem(certificate + certificate)).isNull();
        assertThat(Certificates.chainProblem(certificate + Pem.encode(keys.getPrivate()))).contains("PRIVATE KEY");
        assertThat(Certificates.chainProblem(certificate.replaceFirst("\n", "\nA: b\n\n"))).contains("headers");
    }

    private static ObjectNode secret(String type, String key, String value) {
        return json("{\"type\": \"%s\", \"data\": {\"%s\": \"%s\"}}".formatted(type, key, base64(value)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{\"auths\": {}}|true", "null|true", "''|false", "junk|false", "[]|false",
            "{} {}|false"})
    void credentialsForRegistriesAreAJsonObject(String content, boolean valid) {
        for (String name : List.of("dockerconfigjson", "dockercfg")) {
            ObjectNode secret = secret("kubernetes.io/" + name, "." + name, content);
            List<String> expected = valid ? List.of() : List.of("data[." + name + "]");

            assertThat(fields(CoreStrategies.secret().validateCreate(secret))).isEqualTo(expected);
            assertThat(fields(CoreStrategies.secret().validateUpdate(Strategy.Target.MAIN, secret,
                    secret("kubernetes.io/" + name, "." + name, "{}")))).isEqualTo(expected);
            assertThat(CoreStrategies.secret().validateUpdate(Strategy.Target.MAIN, secret, secret)).isEmpty();
        }
    }

    @Test
    void aSecretHoldsAMebibyteOfDecodedData() {
        assertThat(CoreStrategies.secret().validateCreate(secret("Opaque", "a", "x".repeat(1 << 20)))).isEmpty();
        assertThat(fields(CoreStrategies.secret().validateCreate(secret("Opaque", "a", "x".repeat((1 << 20) + 1)))))
                .containsExactly("data");
    }

    private static ObjectNode podRequest(String proof) {
        return json("""
                {"spec": {"signerName": "example.com/own", "podName": "p", "podUID": "uid", "serviceAccountName": "s",
                 "serviceAccountUID": "s", "nodeName": "n", "nodeUID": "n", "maxExpirationSeconds": 86400, %s}}"""
                .formatted(proof));
    }

    private static ObjectNode withStub(byte[] stub) {
        return podRequest("\"stubPKCS10Request\": \"" + base64(stub) + "\"");
    }

    private ObjectNode withSignatureOver(String uid) throws Exception {
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(keys.getPrivate());
        signer.update(uid.getBytes(StandardCharsets.UTF_8));
        return podRequest("\"pkixPublicKey\": \"%s\", \"proofOfPossession\": \"%s\""
                .formatted(base64(keys.getPublic().getEncoded()), base64(signer.sign())));
    }

    @Test
    void aKubeletProvesThatItHasThePodsKey() throws Exception {
        byte[] stub = request(keys, "SHA256withECDSA");

        assertThat(podRequests.validateCreate(withStub(stub))).isEmpty();
        assertThat(podRequests.validateCreate(
                withStub(request(KeyPairGenerator.getInstance("Ed25519").generateKeyPair(), "Ed25519")))).isEmpty();
        assertThat(podRequests.validateCreate(withSignatureOver("uid"))).isEmpty();
        for (byte[] invalid : List.of(forged(stub), new byte[5], request(TestKeys.RSA, "SHA256withRSA"))) {
            assertThat(fields(podRequests.validateCreate(withStub(invalid)))).containsExactly("spec.stubPKCS10Request");
        }
        assertThat(fields(podRequests.validateCreate(withSignatureOver("other"))))
                .containsExactly("spec.proofOfPossession");
    }

    @Test
    void aPodsCertificateIsForItsKeyAndIssuedOnce() throws Exception {
        byte[] stub = request(keys, "SHA256withECDSA");
        ObjectNode pending = withStub(stub);
        ObjectNode issued = issue(pending, stub, Duration.ofHours(2));

        assertThat(statusErrors(issued, pending)).isEmpty();
        assertThat(statusErrors(issue(pending, request(KeyPairs.generate(), "SHA256withECDSA"), Duration.ofHours(2)),
                pending)).containsExactly("status.certificateChain");
        assertThat(statusErrors(issue(pending, stub, Duration.ofDays(2)), pending))
                .containsExactly("status.certificateChain");
        assertThat(statusErrors(issue(pending, stub, Duration.ofHours(3)), issued)).containsExactly("status");
    }

    @ParameterizedTest
    @CsvSource({"2,a.example,0", "2,a..example,1", "2,.example,1", "2,example.,1", "1,a@example.com,0", "1,example,1"})
    void aPodsCertificateHasValidAlternativeNames(int tag, String name, int errors) throws Exception {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName(tag, name)));
        byte[] stub = new JcaPKCS10CertificationRequestBuilder(new X500Principal("CN=jane"), keys.getPublic())
                .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())).getEncoded();

        assertThat(statusErrors(issue(withStub(stub), stub, Duration.ofHours(2)), withStub(stub))).hasSize(errors);
    }

    private List<String> statusErrors(ObjectNode request, ObjectNode old) {
        return fields(podRequests.validateUpdate(Strategy.Target.STATUS, request, old));
    }

    private ObjectNode issue(ObjectNode pending, byte[] stub, Duration lifetime) throws Exception {
        CertificateAuthority.create("ca", () -> NOW).credential().write(directory.resolve("ca.crt"),
                directory.resolve("ca.key"));
        CertificateSigner signer = CertificateSigner.read(directory.resolve("ca.crt"), directory.resolve("ca.key"));
        ObjectNode issued = pending.deepCopy();
        issued.putObject("status")
                .put("certificateChain", Pem.encode(
                        signer.sign(CertificateRequest.parse(stub), List.of("client auth"), NOW, NOW.plus(lifetime))))
                .put("notBefore", NOW.toString()).put("notAfter", NOW.plus(lifetime).toString())
                .put("beginRefreshAt", NOW.plus(Duration.ofHours(1)).toString()).putArray("conditions").addObject()
                .put("type", "Issued").put("status", "True");
        return issued;
    }
}
