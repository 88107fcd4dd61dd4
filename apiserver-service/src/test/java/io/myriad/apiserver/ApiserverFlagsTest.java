package io.myriad.apiserver;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.apiserver.audit.AuditOptions;
import io.myriad.apiserver.proxy.KubeletClientConfig;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.testing.PinnedFlags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ApiserverFlagsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', value = {"--no-such-flag|--no-such-flag", "--secure-port=x|--secure-port",
            "--max-requests-inflight=many|--max-requests-inflight", "--request-timeout=soon|--request-timeout",
            "--authorization-mode=Perhaps|--authorization-mode", "--goaway-chance=often|--goaway-chance",
            "--service-cluster-ip-range=nowhere|--service-cluster-ip-range", "positional|positional",
            "--service-node-port-range=5|--service-node-port-range",
            "--runtime-config=api/all=perhaps|--runtime-config", "--bind-address=nowhere|--bind-address",
            "--feature-gates=NoSuchGate=true|NoSuchGate"})
    void whatIsWrongIsNamedInOneLine(String flag, String named) {
        assertThatThrownBy(() -> TestOptions.parse("--etcd-servers=http://127.0.0.1:1", flag))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(named)
                .extracting(e -> e.getMessage().lines().count()).isEqualTo(1L);
    }

    @Test
    void flagsMeanWhatTheyAlwaysMeant() throws IOException {
        PinnedFlags.verify(ApiserverFlagsTest.class, flags -> TestOptions
                .parse(Stream.concat(Stream.of("--etcd-servers=http://127.0.0.1:1", "--advertise-address=192.0.2.1"),
                        Stream.of(flags)).toArray(String[]::new)));
    }

    @Test
    void aFrontProxyWithTheClientsAuthorityNeedsAllowedNames(@TempDir Path directory) throws IOException {
        Path shared = directory.resolve("ca.crt");
        CertificateAuthority.create("ca", InstantSource.system()).credential().write(shared,
                directory.resolve("ca.key"));
        Function<String, ApiserverOptions> with = flag -> TestOptions.parse("--etcd-servers=http://127.0.0.1:1",
                "--client-ca-file=" + shared, "--requestheader-client-ca-file=" + shared,
                "--requestheader-username-headers=X-Remote-User", flag);

        assertThatThrownBy(() -> with.apply("--emulated-version=1.35")).hasMessageContaining("share a certificate");
        assertThat(with.apply("--emulated-version=1.34").authentication().frontProxy()).isNotNull();
        assertThat(with.apply("--requestheader-allowed-names=proxy").authentication().frontProxy()).isNotNull();
    }

    @Test
    void theStoreHasToBeNamed() {
        assertThatThrownBy(() -> TestOptions.parse()).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("--etcd-servers");
        assertThat(TestOptions.parse("--etcd-servers=http://127.0.0.1:1")).isNotNull();
    }

    @Test
    void theLogAndTheWebhookOfTheAuditTrailHaveTheSameFlagsWithTheirOwnDefaults() {
        AuditOptions audit = TestOptions.parse("--etcd-servers=http://127.0.0.1:1", "--audit-log-path=-",
                "--audit-log-mode=batch", "--audit-log-batch-max-size=7", "--audit-webhook-config-file=w",
                "--audit-webhook-mode=blocking-strict", "--audit-webhook-truncate-enabled").audit();
        assertThat(audit.log()).isNotNull();
        assertThat(audit.log().mode()).isEqualTo(AuditOptions.Mode.BATCH);
        assertThat(audit.log().batch()).isEqualTo(new AuditOptions.Batch(10_000, 7, Duration.ZERO, 0, 1));
        assertThat(audit.log().limits().event()).isZero();
        assertThat(audit.webhook()).isNotNull();
        assertThat(audit.webhook().mode()).isEqualTo(AuditOptions.Mode.BLOCKING_STRICT);
        assertThat(audit.webhook().batch())
                .isEqualTo(new AuditOptions.Batch(10_000, 400, Duration.ofSeconds(30), 10, 15));
        assertThat(audit.webhook().limits().event()).isEqualTo(102_400);
        assertThatThrownBy(() -> TestOptions.parse("--etcd-servers=http://127.0.0.1:1", "--audit-log-mode=never"))
                .hasMessageContaining("--audit-log-mode").hasMessageContaining("blocking-strict is expected");
    }

    @Test
    void someClientsSeeAnotherCertificate() {
        assertThat(TestOptions.parse("--etcd-servers=http://127.0.0.1:1", "--tls-sni-cert-key=a.crt,a.key",
                "--tls-sni-cert-key", "b.crt, b.key: *.example.com, 10.0.0.1").serving().namedCertificates())
                .containsExactly(
                        new ApiserverOptions.NamedCertificate(Path.of("a.crt"), Path.of("a.key"), List.of()),
                        new ApiserverOptions.NamedCertificate(Path.of("b.crt"), Path.of("b.key"),
                                List.of("*.example.com", "10.0.0.1")));
        for (String wrong : List.of("a.crt", "a.crt,a.key:", "a.crt,a.key,b", "a.crt,a.key:x,,y")) {
            assertThatThrownBy(
                    () -> TestOptions.parse("--etcd-servers=http://127.0.0.1:1", "--tls-sni-cert-key=" + wrong))
                    .hasMessageContaining("--tls-sni-cert-key").hasMessageContaining(wrong);
        }
    }

    @Test
    void kubeletsAreReachedAsTheFlagsSay() {
        KubeletClientConfig kubelets = TestOptions.parse("--etcd-servers=http://127.0.0.1:1",
                "--kubelet-preferred-address-types=InternalIP,Hostname", "--kubelet-timeout=2s",
                "--kubelet-client-certificate=c", "--kubelet-client-key=k").kubelets();
        assertThat(kubelets).isEqualTo(new KubeletClientConfig(null, Path.of("c"), Path.of("k"), Duration.ofSeconds(2),
                List.of("InternalIP", "Hostname")));
        assertThatThrownBy(
                () -> TestOptions.parse("--etcd-servers=http://127.0.0.1:1", "--kubelet-client-certificate=c"))
                .hasMessageContaining("--kubelet-client-key");
    }
}
