package io.myriad.certificates;

import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.security.auth.x500.X500Principal;

import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class CertificateSignerTest {
    private static final Instant NOW = Instant.parse("2026-11-24T10:00:00Z");
    private static final Instant END = NOW.plusSeconds(600);

    @TempDir
    private Path directory;

    private static String request(KeyPair keys, KeyPair signedWith, String subject) throws Exception {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(new JcaPKCS10CertificationRequestBuilder(new X500Principal(subject), keys.getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(signedWith.getPrivate())));
        }
        return text.toString();
    }

    private CertificateSigner signer() throws Exception {
        CertificateAuthority.create("test-ca", InstantSource.fixed(NOW)).credential()
                .write(directory.resolve("ca.crt"), directory.resolve("ca.key"));
        return CertificateSigner.read(directory.resolve("ca.crt"), directory.resolve("ca.key"));
    }

    @Test
    void issuesWhatWasRequested() throws Exception {
        KeyPair keys = KeyPairs.generate();
        CertificateRequest request = CertificateRequest.parse(request(keys, keys, "CN=jane,O=a,O=b"));
        assertThat(request.commonName()).isEqualTo("jane");
        assertThat(request.organizations()).containsExactlyInAnyOrder("a", "b");

        X509Certificate certificate = signer().sign(request, List.of("client auth", "signing", "s/mime"), NOW, END);

        certificate.verify(Pem.readCertificate(directory.resolve("ca.crt")).getPublicKey());
        assertThat(certificate.getPublicKey()).isEqualTo(keys.getPublic());
        assertThat(certificate.getNotBefore()).isEqualTo(NOW);
        assertThat(certificate.getNotAfter()).isEqualTo(END);
        assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2", "1.3.6.1.5.5.7.3.4");
        assertThat(certificate.getBasicConstraints()).as("may not sign others").isEqualTo(-1);
    }

    @Test
    void refusesRequestsForTheKeysOfOthers() throws Exception {
        CertificateRequest request = CertificateRequest
                .parse(request(KeyPairs.generate(), KeyPairs.generate(), "CN=jane"));
        assertThatThrownBy(() -> signer().sign(request, List.of(), NOW, END))
                .isInstanceOf(GeneralSecurityException.class).hasMessageContaining("signature");
    }

    @Test
    void refusesUnknownUsages() throws Exception {
        KeyPair keys = KeyPairs.generate();
        CertificateRequest request = CertificateRequest.parse(request(keys, keys, "CN=jane"));
        assertThatThrownBy(() -> signer().sign(request, List.of("anything"), NOW, END))
                .isInstanceOf(GeneralSecurityException.class).hasMessageContaining("anything");
    }

    @Test
    void refusesWhatIsNoRequest() {
        for (String text : List.of("", "-----BEGIN CERTIFICATE REQUEST-----\nAAAA\n-----END CERTIFICATE REQUEST-----\n",
                "-----BEGIN CERTIFICATE REQUEST-----\n")) {
            assertThatThrownBy(() -> CertificateRequest.parse(text)).isInstanceOf(GeneralSecurityException.class);
        }
    }

    @Test
    void refusesTheKeyOfAnotherAuthority() throws Exception {
        signer();
        Path other = directory.resolve("other.key");
        Files.writeString(other, Pem.encode(KeyPairs.generate().getPrivate()));
        assertThatIOException().isThrownBy(() -> CertificateSigner.read(directory.resolve("ca.crt"), other))
                .withMessageContaining("does not match");
    }
}
