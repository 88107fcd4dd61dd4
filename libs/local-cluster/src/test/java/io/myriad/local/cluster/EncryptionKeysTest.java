package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

final class EncryptionKeysTest {
    private static final EncryptionKeys.Key FIRST = key(1);
    private static final EncryptionKeys.Key SECOND = key(2);

    @TempDir
    private Path directory;

    @Test
    void aKeyDecryptsBeforeItEncryptsAndIsNeverDropped() throws IOException {
        EncryptionKeys added = EncryptionKeys.NONE.decryptingWith(List.of(FIRST));
        assertThat(added.encrypts()).isFalse();

        EncryptionKeys rotated = added.encryptingWith(FIRST).decryptingWith(List.of(SECOND)).encryptingWith(SECOND);
        rotated.write(directory.resolve("keys.yaml"));

        assertThat(EncryptionKeys.read(directory.resolve("keys.yaml")).orElseThrow().keys()).containsExactly(SECOND,
                FIRST, EncryptionKeys.IDENTITY);
        assertThat(Files.getPosixFilePermissions(directory.resolve("keys.yaml")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(rotated.toString()).doesNotContain(FIRST.secret());
    }

    @Test
    void readsAFileThatWasSavedOnWindows() throws IOException {
        Path file = Files.writeString(directory.resolve("keys.yaml"),
                "\uFEFF" + EncryptionKeys.NONE.encryptingWith(FIRST).text().replace("\n", "\r\n"));

        assertThat(EncryptionKeys.read(file).orElseThrow().keys()).containsExactly(FIRST, EncryptionKeys.IDENTITY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"resources: [{resources: [secrets, configmaps], providers: [{identity: {}}]}]",
            "resources: [{resources: [secrets], providers: [{kms: {name: vault}}]}]"})
    void leavesOtherConfigurationsToTheUser(String text) throws IOException {
        assertThat(EncryptionKeys.read(Files.writeString(directory.resolve("keys.yaml"), text))).isEmpty();
    }

    private static EncryptionKeys.Key key(int seed) {
        return EncryptionKeys.Key.generate(new Random(seed), Instant.EPOCH);
    }
}
