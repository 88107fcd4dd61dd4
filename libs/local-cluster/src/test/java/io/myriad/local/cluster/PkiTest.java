package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.certificates.Pem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class PkiTest {
    private static final Instant NOW = Instant.parse("2026-11-24T10:00:00Z");
    private static final Pki.Request REQUEST = new Pki.Request(List.of("store-1"), List.of("apiserver", "10.1.2.3"),
            "https://127.0.0.1:6443", "myriad-test");

    @TempDir
    private Path directory;

    @Test
    void laysFilesOutAsKubeadmDoesWithSecretsForTheOwnerOnly() throws Exception {
        pki().ensure(REQUEST, InstantSource.fixed(NOW));

        TreeMap<String, String> modes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                modes.put(directory.relativize(file).toString(),
                        PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            }
        }
        assertThat(modes.keySet()).contains("ca.crt", "ca.key", "etcd/ca.crt", "etcd/ca.key", "front-proxy-ca.crt",
                "apiserver.crt",
                "apiserver-etcd-client.crt", "etcd/server.crt", "etcd/peer.crt", "front-proxy-client.crt", "sa.key",
                "sa.pub", "admin.conf",
                "controller-manager.conf", "scheduler.conf", "hollow-nodes.conf", "component.crt", "monitoring.crt");
        modes.forEach((file, mode) -> assertThat(mode).as(file)
                .isEqualTo(file.matches(".*\\.(key|conf|yaml)") ? "rw-------" : "rw-r--r--"));
    }

    @Test
    void givesEveryoneTheNameThatTheRolesAreBoundTo() throws Exception {
        ensure(NOW);

        assertThat(subject(Pki.Identity.ADMIN)).isEqualTo("CN=kubernetes-admin,O=" + pki().adminGroup());
        assertThat(subject(Pki.Identity.SUPER_ADMIN)).isEqualTo("CN=kubernetes-super-admin,O=system:masters");
        assertThat(subject(Pki.Identity.CONTROLLER)).isEqualTo("CN=system:kube-controller-manager");
        assertThat(subject(Pki.Identity.SCHEDULER)).isEqualTo("CN=system:kube-scheduler");
        assertThat(subject(Pki.Identity.HOLLOW_NODES)).isEqualTo("CN=myriad:hollow-nodes,O=myriad:hollow-nodes");
        assertThat(certificate(Pki.Identity.APISERVER).getSubjectAlternativeNames())
                .extracting(name -> (String) name.get(1)).contains(
                        "localhost", "127.0.0.1", "kubernetes.default.svc.cluster.local", "10.96.0.1", "apiserver",
                        "10.1.2.3");
        assertThat(certificate(Pki.Identity.STORE_SERVER).getSubjectAlternativeNames())
                .extracting(name -> (String) name.get(1))
                .contains("localhost", "store-1").doesNotContain("apiserver");
    }

    @Test
    void keepsWhatIsThereAndRenewsWhatEnds() throws Exception {
        ensure(NOW);
        X509Certificate admin = certificate(Pki.Identity.ADMIN);
        X509Certificate authority = Pem.readCertificate(pki().certificate(Pki.Authority.CLUSTER));
        String tokens = Files.readString(pki().serviceAccountKey());

        ensure(NOW.plus(Duration.ofDays(100)));
        assertThat(certificate(Pki.Identity.ADMIN)).isEqualTo(admin);

        ensure(NOW.plus(Duration.ofDays(300)));
        assertThat(certificate(Pki.Identity.ADMIN).getNotAfter()).isAfter(admin.getNotAfter());
        assertThat(Pem.readCertificate(pki().certificate(Pki.Authority.CLUSTER))).isEqualTo(authority);
        assertThat(Files.readString(pki().serviceAccountKey())).isEqualTo(tokens);
    }

    @Test
    void aNewAdministratorHasAnotherGroupAndKey() throws Exception {
        ensure(NOW);
        X509Certificate before = certificate(Pki.Identity.ADMIN);
        String group = pki().adminGroup();

        pki().replaceAdminGroup();
        ensure(NOW);

        assertThat(subject(Pki.Identity.ADMIN)).endsWith(pki().adminGroup()).doesNotContain(group);
        assertThat(certificate(Pki.Identity.ADMIN).getPublicKey()).isNotEqualTo(before.getPublicKey());
    }

    @Test
    void issuesAnewWhatLacksAHost() throws Exception {
        ensure(NOW);
        X509Certificate store = certificate(Pki.Identity.STORE_SERVER);
        X509Certificate admin = certificate(Pki.Identity.ADMIN);

        pki().ensure(new Pki.Request(REQUEST.storeHosts(),
                List.of("apiserver", "10.1.2.3", "api.example.com", "2001:db8::7"),
                REQUEST.serverUrl(), REQUEST.contextName()), InstantSource.fixed(NOW));
        X509Certificate renewed = certificate(Pki.Identity.APISERVER);
        assertThat(renewed.getSubjectAlternativeNames()).extracting(name -> (String) name.get(1))
                .contains("apiserver", "10.1.2.3", "api.example.com", "2001:db8:0:0:0:0:0:7");
        assertThat(certificate(Pki.Identity.STORE_SERVER)).isEqualTo(store);
        assertThat(certificate(Pki.Identity.ADMIN)).isEqualTo(admin);

        ensure(NOW);
        assertThat(certificate(Pki.Identity.APISERVER)).as("a host more does no harm").isEqualTo(renewed);
    }

    @Test
    void renewsWhatIsNotValidYetOrAnyMore() throws Exception {
        ensure(NOW);
        Instant before = NOW.minus(Duration.ofHours(20));
        assertThat(pki().invalid(before)).as("a clock that was ahead by less than a day").isEmpty();
        assertThat(pki().invalid(NOW.minus(Duration.ofDays(30)))).hasValueSatisfying(
                reason -> assertThat(reason).contains("ca.crt is not valid before "));
        Instant later = NOW.plus(Duration.ofDays(5000));
        assertThat(pki().invalid(later)).hasValueSatisfying(
                reason -> assertThat(reason).contains("ca.crt expired at "));

        for (Pki.Authority authority : Pki.Authority.values()) {
            Files.delete(pki().certificate(authority));
        }
        ensure(later);

        assertThat(pki().invalid(later)).isEmpty();
        certificate(Pki.Identity.ADMIN)
                .verify(Pem.readCertificate(pki().certificate(Pki.Authority.CLUSTER)).getPublicKey());
    }

    @Test
    void neitherAWrongClockNorALostCertificateReplacesAKey() throws Exception {
        ensure(NOW);
        List<String> keys = privateKeys();
        X509Certificate authority = Pem.readCertificate(pki().certificate(Pki.Authority.CLUSTER));
        String accounts = Files.readString(pki().serviceAccountPublicKey());
        for (int days : List.of(-2, 5000)) {
            assertThatThrownBy(() -> ensure(NOW.plus(Duration.ofDays(days)))).hasMessageContaining("Correct the clock");
        }
        ensure(NOW.plus(Duration.ofDays(700)));
        Files.delete(pki().certificate(Pki.Authority.CLUSTER));
        Files.delete(pki().certificate(Pki.Identity.ADMIN));
        Files.delete(pki().serviceAccountPublicKey());
        ensure(NOW);

        assertThat(privateKeys()).isEqualTo(keys);
        assertThat(pki().invalid(NOW)).isEmpty();
        assertThat(Files.readString(pki().serviceAccountPublicKey())).isEqualTo(accounts);
        assertThat(Pem.readCertificate(pki().certificate(Pki.Authority.CLUSTER)).getPublicKey())
                .isEqualTo(authority.getPublicKey());
        certificate(Pki.Identity.APISERVER).verify(authority.getPublicKey());
    }

    private List<String> privateKeys() throws IOException {
        List<String> keys = new ArrayList<>();
        try (Stream<Path> files = Files.walk(pki().directory())) {
            for (Path file : files.filter(one -> one.toString().endsWith(".key")).sorted().toList()) {
                keys.add(Files.readString(file));
            }
        }
        return keys;
    }

    @Test
    void warnsThirtyDaysBeforeACertificateExpires() throws Exception {
        ensure(NOW);
        assertThat(pki().expiring(NOW.plus(Duration.ofDays(334)))).isEmpty();
        assertThat(pki().expiring(NOW.plus(Duration.ofDays(336))).orElseThrow()).contains(".crt expires at ");
    }

    @Test
    void hashesAPublicKeyAsOpensslDoes() throws Exception {
        Files.writeString(pki().certificate(Pki.Authority.CLUSTER), """
                -----BEGIN CERTIFICATE-----
                MIIBcDCCARWgAwIBAgIUKaMQAtPDud9E2Jesc8R6gZiCPlYwCgYIKoZIzj0EAwIw
                DTELMAkGA1UEAwwCY2EwHhcNMjYxMjIxMTExODM5WhcNMzYxMjE4MTExODM5WjAN
                MQswCQYDVQQDDAJjYTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABK1IS1/RzpAq
                bWaTSSBGdZdTySwC+WciMY8+aD1sTxuvR7vVhJw3PzUm9/FZGOXI/w9yzHsOfIdG
                aLSihKks2kijUzBRMB0GA1UdDgQWBBQyVQihNqo3Y4fH+HXSR4rXzUjfXzAfBgNV
                HSMEGDAWgBQyVQihNqo3Y4fH+HXSR4rXzUjfXzAPBgNVHRMBAf8EBTADAQH/MAoG
                CCqGSM49BAMCA0kAMEYCIQDE7hkg00yFl0VfkPuVzI5GgasVa5PIkGjD5d1rdknW
                oQIhAOL2Q53NgwnMdxg6wqtxnVhN/tl4voVy6O/yBOgzB7jE
                -----END CERTIFICATE-----
                """);

        assertThat(pki().publicKeyHash(Pki.Authority.CLUSTER))
                .isEqualTo("sha256:ae70c8a6466d3d02812b5e17a0241518b7fd1f225954726683e31e1ba0da67a5");
    }

    private void ensure(Instant now) throws IOException {
        pki().ensure(REQUEST, InstantSource.fixed(now));
    }

    private Pki pki() {
        return new Pki(directory);
    }

    private X509Certificate certificate(Pki.Identity identity) throws IOException {
        return Pem.readCertificate(pki().certificate(identity));
    }

    private String subject(Pki.Identity identity) throws IOException {
        return certificate(identity).getSubjectX500Principal().getName();
    }
}
