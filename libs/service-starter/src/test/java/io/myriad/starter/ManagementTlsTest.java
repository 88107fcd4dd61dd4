package io.myriad.starter;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.Pem;
import io.myriad.certificates.SingleKeyManager;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.testing.ActuatorClient;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The profile of the containers, with the IPv6 loopback address as the container's. */
final class ManagementTlsTest {
    private static final String ADDRESS = "::1";

    private final CertificateAuthority authority = CertificateAuthority.create("cluster", InstantSource.system());
    private final int port = FreePorts.one();

    @Test
    void admitsOnlyMonitoringAndTheAdministratorFromTheNetwork(@TempDir Path pki) throws Exception {
        authority.credential().write(pki.resolve("ca.crt"), pki.resolve("ca.key"));
        authority.issueServer("component", List.of(ADDRESS)).write(pki.resolve("component.crt"),
                pki.resolve("component.key"));
        Credential premature = CertificateAuthority
                .create("premature", InstantSource.offset(InstantSource.system(), Duration.ofDays(9))).credential();
        Files.writeString(pki.resolve("ca.crt"), Pem.encode(premature.certificate()), StandardOpenOption.APPEND);
        Credential stranger = CertificateAuthority.create("other", InstantSource.system()).issueClient("prometheus",
                List.of("system:monitoring"));

        Files.writeString(pki.resolve("admin-group"), "myriad:admins:2\n");
        try (var _ = ActuatorTest.run("--management-port=" + port, "--spring.profiles.include=management-tls",
                "--myriad.management.address=" + ADDRESS, "--myriad.management.pki=" + pki)) {
            assertThat(get("https", authority.issueClient("prometheus", List.of("a", "system:monitoring"))))
                    .isEqualTo(200);
            assertThat(get("https", authority.issueClient("system:monitoring", List.of("system:nodes"))))
                    .isEqualTo(403);
            assertThat(get("https", authority.issueClient("admin", List.of("myriad:admins:2")))).isEqualTo(200);
            assertThat(get("https", authority.issueClient("revoked", List.of("myriad:admins:1")))).isEqualTo(403);
            assertThatThrownBy(() -> get("https", stranger)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> get("https", CertificateAuthority.of(premature, InstantSource.system())
                    .issueClient("prometheus", List.of("system:monitoring")))).as("the CA is not yet valid")
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> get("https")).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> get("http")).isInstanceOf(IOException.class);
            assertThat(new ActuatorClient(port).status("health/readiness")).as("on the loopback address")
                    .isEqualTo(200);
        }
    }

    private int get(String scheme, Credential... identity) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(Stream.of(identity).map(CredentialChain::of).map(SingleKeyManager::of).toArray(KeyManager[]::new),
                new TrustManager[]{TrustedAuthorities.of(List.of(authority.credential().certificate()))}, null);
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
            return client.send(HttpRequest.newBuilder(URI.create(scheme + "://[" + ADDRESS + "]:" + port
                    + "/actuator/prometheus")).timeout(Duration.ofSeconds(30)).build(),
                    HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }
}
