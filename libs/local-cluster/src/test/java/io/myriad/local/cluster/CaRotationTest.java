package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.KeyPairs;
import io.myriad.certificates.PemKeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class CaRotationTest {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.parse("2027-01-08T10:00:00Z"));
    private static final Pki.Request REQUEST = new Pki.Request(List.of(), List.of(), "https://127.0.0.1:6443", "test");

    @TempDir
    private Path directory;

    /** The certificates that a process presents, and the CAs that it trusts. */
    private record Loaded(List<X509Certificate> presented, List<X509Certificate> trusted) {
        static Loaded of(Pki pki) throws IOException {
            List<X509Certificate> presented = new ArrayList<>();
            for (Pki.Identity identity : Pki.Identity.values()) {
                presented.add(pki.credential(identity).certificate());
            }
            List<X509Certificate> trusted = new ArrayList<>();
            for (Pki.Authority authority : Pki.Authority.values()) {
                trusted.addAll(PemKeys.readCertificates(pki.certificate(authority)));
            }
            return new Loaded(presented, trusted);
        }

        boolean trusts(X509Certificate certificate) {
            return trusted.stream().anyMatch(authority -> CertificateAuthority.isSignedBy(certificate, authority));
        }
    }

    @Test
    void processesOfAdjacentStagesTrustEachOtherAndTheOldCredentialsEnd() throws IOException {
        Pki pki = created();
        Loaded original = Loaded.of(pki);
        List<PublicKey> originalTokenKeys = PemKeys.readPublicKeys(pki.serviceAccountPublicKey());
        CaRotation rotation = CaRotation.begin(pki, Optional.empty(), CLOCK);

        Loaded before = original;
        for (CaRotation.Stage stage : CaRotation.Stage.values()) {
            List<PublicKey> tokenKeys = PemKeys.readPublicKeys(pki.serviceAccountPublicKey());
            enter(pki, rotation.in(stage));
            Loaded after = Loaded.of(pki);
            assertThat(after.presented()).as("%s", stage).allMatch(before::trusts).allMatch(after::trusts);
            assertThat(before.presented()).as("%s", stage).allMatch(after::trusts);
            assertThat(tokenKeys).contains(KeyPairs.readOrGenerate(pki.serviceAccountKey()).getPublic());
            before = after;
        }

        assertThat(original.presented()).noneMatch(before::trusts);
        assertThat(PemKeys.readPublicKeys(pki.serviceAccountPublicKey()))
                .doesNotContainAnyElementsOf(originalTokenKeys);
        assertThat(before.presented()).extracting(X509Certificate::getPublicKey).doesNotContainAnyElementsOf(
                original.presented().stream().map(X509Certificate::getPublicKey).toList());
    }

    @Test
    void anOldKubeconfigVerifiesTheServerDuringThePause() throws IOException {
        Pki pki = created();
        Loaded original = Loaded.of(pki);

        enter(pki, CaRotation.begin(pki, Optional.empty(), CLOCK).in(CaRotation.Stage.PAUSE));

        assertThat(original.trusts(pki.credential(Pki.Identity.APISERVER).certificate())).isTrue();
        assertThat(original.trusts(pki.credential(Pki.Identity.ADMIN).certificate())).isFalse();
    }

    @Test
    void aStageThatWasInterruptedBetweenTwoFilesIsCompleted() throws IOException {
        Pki pki = created();
        String oldKey = Files.readString(pki.key(Pki.Authority.CLUSTER));
        enter(pki, CaRotation.begin(pki, Optional.empty(), CLOCK).in(CaRotation.Stage.RENEW));
        Loaded complete = Loaded.of(pki);

        Files.writeString(pki.key(Pki.Authority.CLUSTER), oldKey);
        Files.delete(pki.certificate(Pki.Identity.SCHEDULER));
        pki.ensure(REQUEST, CLOCK);

        assertThat(Files.readString(pki.key(Pki.Authority.CLUSTER))).isNotEqualTo(oldKey);
        assertThat(Loaded.of(pki).presented()).allMatch(complete::trusts);
    }

    @Test
    void readsTheStoredFormatAndRefusesADamagedFile() throws IOException {
        Pki pki = new Pki(directory);
        String entries = Stream.of("sa.key", "sa.pub", "ca.key", "ca.crt", "etcd/ca.key", "etcd/ca.crt",
                "front-proxy-ca.key", "front-proxy-ca.crt")
                .map(name -> "previous.%1$s=old\\n\nnext.%1$s=new\\n\n".formatted(name)).collect(Collectors.joining());

        Files.writeString(directory.resolve("rotation"), entries + "stage=PAUSE\n");
        CaRotation read = CaRotation.read(pki).orElseThrow();
        assertThat(read.stage()).isEqualTo(CaRotation.Stage.PAUSE);
        assertThat(read.next()).hasSize(8).containsEntry("etcd/ca.crt", "new\n");

        Files.writeString(directory.resolve("rotation"), "stage=PAUSE\n");
        assertThatThrownBy(() -> CaRotation.read(pki)).hasMessageContaining("is damaged");

        CaRotation.end(pki);
        assertThat(CaRotation.read(pki)).isEmpty();
    }

    private Pki created() throws IOException {
        Pki pki = new Pki(directory);
        pki.ensure(REQUEST, CLOCK);
        return pki;
    }

    private static void enter(Pki pki, CaRotation rotation) throws IOException {
        rotation.write(pki);
        pki.ensure(REQUEST, CLOCK);
    }
}
