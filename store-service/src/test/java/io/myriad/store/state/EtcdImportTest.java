package io.myriad.store.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.bolt.BoltWriter;
import io.myriad.store.disk.MappedFile;

import static org.assertj.core.api.Assertions.assertThatIOException;

final class EtcdImportTest {
    @Test
    void aLostBucketDoesNotDisableAuthentication(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("db"));
        BoltWriter.write(writer -> {
            writer.bucket(EtcdBuckets.AUTH_USERS);
            writer.bucket(EtcdBuckets.KEY);
        }, file);
        try (MappedFile mapped = new MappedFile(file)) {
            assertThatIOException().isThrownBy(() -> EtcdImport.read(mapped, 0, (_, _) -> {}))
                    .withMessageContaining("whether authentication is enabled");
        }
    }
}
