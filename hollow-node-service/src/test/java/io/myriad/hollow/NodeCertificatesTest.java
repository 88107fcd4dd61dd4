package io.myriad.hollow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.CertificateSubject;
import io.myriad.certificates.Credential;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.Pem;
import io.myriad.certificates.TrustedAuthorities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class NodeCertificatesTest {
    private final Credential authority = CertificateAuthority.create("ca", InstantSource.system()).credential();
    private KubemarkOptions options;

    @BeforeEach
    void writeAuthority(@TempDir Path directory) throws IOException {
        options = new KubemarkOptions(
                Files.writeString(directory.resolve("ca.crt"), Pem.encode(authority.certificate())),
                Files.writeString(directory.resolve("ca.key"), Pem.encode(authority.privateKey())));
    }

    @Test
    void issuesAKubeletsIdentityForTheLongestNodeName() throws Exception {
        String node = "n".repeat(253);
        try (NodeCertificates certificates = new NodeCertificates(options, InstantSource.system())) {
            CredentialChain issued = certificates.issue(node).get(20, TimeUnit.SECONDS);

            assertThat(CertificateSubject.of(issued.chain().getFirst()))
                    .isEqualTo(new CertificateSubject("system:node:" + node, List.of("system:nodes"), ""));
            assertThat(issued.keyMatches()).isTrue();
            TrustedAuthorities.of(List.of(authority.certificate()))
                    .checkClientTrusted(issued.chain().toArray(X509Certificate[]::new), "EC");
        }
    }

    @Test
    void refusesAnExpiredAuthority() {
        assertThatThrownBy(
                () -> new NodeCertificates(options,
                        InstantSource.offset(InstantSource.system(), Duration.ofDays(4_000))))
                .isInstanceOf(IOException.class).hasMessageContaining("ca.crt expired at");
    }
}
