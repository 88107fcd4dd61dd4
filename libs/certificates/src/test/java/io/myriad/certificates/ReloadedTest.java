package io.myriad.certificates;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ReloadedTest {
    private static final Duration NEVER = Duration.ofDays(1);

    private final List<String> infos = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private Reloaded<CredentialChain> open(Path certificate, Path key) throws Exception {
        return Reloaded.every(NEVER, List.of(certificate, key), () -> CredentialChain.read(certificate, key),
                infos::add, warnings::add);
    }

    private static Credential issue(CertificateAuthority authority, String name) {
        return authority.issueServer(name, List.of("localhost"));
    }

    private static String shown(Reloaded<CredentialChain> reloaded) {
        return reloaded.get().chain().getFirst().getSubjectX500Principal().getName();
    }

    @Test
    void changedFilesCountAndDamagedOnesDoNot(@TempDir Path directory) throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("ca", InstantSource.system());
        Path certificate = directory.resolve("tls.crt");
        Path key = directory.resolve("tls.key");
        issue(authority, "first").write(certificate, key);
        try (Reloaded<CredentialChain> reloaded = open(certificate, key)) {
            reloaded.refresh();
            assertThat(infos).isEmpty();

            Credential second = issue(authority, "second");
            Files.writeString(certificate, second.certificatePem()); // its key is not there yet
            reloaded.refresh();
            reloaded.refresh();
            assertThat(shown(reloaded)).contains("first");
            assertThat(warnings).singleElement().asString().contains("tls.key", "does not match");

            Files.writeString(key, second.privateKeyPem());
            reloaded.refresh();
            assertThat(shown(reloaded)).contains("second");
            assertThat(infos).singleElement().asString().contains("tls.crt");

            Files.delete(certificate);
            reloaded.refresh();
            Files.writeString(certificate, "no certificate");
            reloaded.refresh();
            assertThat(shown(reloaded)).contains("second");
            assertThat(warnings).hasSize(3);
        }
    }

    @Test
    void theFirstReadingMustSucceed(@TempDir Path directory) {
        assertThatThrownBy(() -> open(directory.resolve("a"), directory.resolve("b"))).hasMessageContaining("a");
    }

    @Test
    void changesAreNoticedByThemselves(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "one");
        var notices = new java.util.concurrent.LinkedBlockingQueue<String>();
        try (Reloaded<String> reloaded = Reloaded.every(Duration.ofMillis(1), List.of(file),
                () -> Files.readString(file), notices::add, warnings::add)) {
            Files.writeString(directory.resolve("new"), "two");
            Files.move(directory.resolve("new"), file, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
            assertThat(notices.poll(20, java.util.concurrent.TimeUnit.SECONDS)).isNotNull();
            assertThat(reloaded.get()).isEqualTo("two");
        }
    }

    @Test
    void anErrorWhileReadingKeepsThePreviousVersion(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "one");
        try (Reloaded<String> reloaded = Reloaded.every(NEVER, List.of(file), () -> {
            if (Files.readString(file).equals("deep")) {
                throw new StackOverflowError("too deep");
            }
            return Files.readString(file);
        }, infos::add, warnings::add)) {
            Files.writeString(file, "deep");
            reloaded.refresh();

            assertThat(reloaded.get()).isEqualTo("one");
            assertThat(warnings).singleElement().asString().endsWith("too deep");
        }
    }
}
