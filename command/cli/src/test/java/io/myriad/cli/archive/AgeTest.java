package io.myriad.cli.archive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class AgeTest {
    private static final String RECIPIENT = "age14vzmnqeh2slhxt6ucllkyzjf3m5xtjd7nk9n7zd7uhjaepa7mynq4un9rp";
    /** A key that was generated for this test, as saved on Windows. */
    private static final String IDENTITY = "\uFEFF# public key: " + RECIPIENT
            + "\r\nAGE-SECRET-KEY-18KFQP9J68Y52HVVP00NTWXNRX728QQVU2N5REJ0FZW9U80U9NK3S9EZUQZ\r\n";
    private static final String WRITTEN_BY_AGE = """
            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSAvR3ZubUFLZVcvM2JQb3AwQ2E1cmlYeVVBSnhsUFVpQzVOVFRMeTREWFFN
            CmJGZ3BSREFPRExtTVJWRDQvSjVrSUt3NTYrSUptWERnZ1l2K2pjS2ZmY0kKLS0tIHpEUG5KOU1rdS8xenBORm4wQlBRMkVjL2Jr
            Z3oxVFRlQ3RsQlZlNXg5NEkKzwd897iIoBAjrTPr8yAMrtXQh9vvWoW8vL67V6kPBIhJwYHhHeCLyqnzWag+5vrkzRk=""";

    @TempDir
    Path directory;

    @Test
    void readsAFileOfTheProgramAge() throws IOException {
        assertThat(decrypt(Base64.getMimeDecoder().decode(WRITTEN_BY_AGE))).asString(UTF_8)
                .isEqualTo("written by age 1.1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 65_535, 65_536, 65_537, 131_072, 1_000_000})
    void restoresDataAroundTheSizeOfAChunk(int size) throws IOException {
        byte[] plain = new byte[size];
        new Random(size).nextBytes(plain);

        assertThat(decrypt(encrypt(plain))).isEqualTo(plain);
    }

    @Test
    void rejectsAChangedOrTruncatedFile() throws IOException {
        byte[] encrypted = encrypt(new byte[200_000]);
        assertThatThrownBy(() -> decrypt(Arrays.copyOf(encrypted, 100_000))).isInstanceOf(UserError.class);
        encrypted[150_000] ^= 1;
        assertThatThrownBy(() -> decrypt(encrypted)).isInstanceOf(UserError.class);
    }

    @Test
    void doesNotPrintAPrivateKeyThatWasGivenAsARecipient() {
        String key = IDENTITY.lines().toList().getLast();
        assertThatThrownBy(() -> Age.check(List.of(key))).hasMessageContaining("public key")
                .hasMessageNotContaining(key);
    }

    private static byte[] encrypt(byte[] plain) throws IOException {
        ByteArrayOutputStream encrypted = new ByteArrayOutputStream();
        try (OutputStream out = Age.encrypting(encrypted, List.of(RECIPIENT))) {
            out.write(plain);
        }
        return encrypted.toByteArray();
    }

    private byte[] decrypt(byte[] encrypted) throws IOException {
        Path plain = directory.resolve("plain");
        Files.deleteIfExists(plain);
        Age.decrypt(Files.write(directory.resolve("file.age"), encrypted),
                Files.writeString(directory.resolve("key"), IDENTITY), plain);
        return Files.readAllBytes(plain);
    }
}
