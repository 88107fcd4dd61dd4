package io.myriad.cli.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

final class BackupDirectoryTest {
    private static final Instant START = Instant.parse("2027-01-08T12:00:00Z");

    @TempDir
    Path directory;

    @Test
    void keepsTheNewestBackupsAndAllOtherFiles() throws IOException {
        BackupDirectory backups = new BackupDirectory(directory, "one");
        for (String other : List.of("one-clone-20200101T000000Z.zip", "one-before-upgrade.zip",
                "one-20990101T000000Z.zip")) {
            Files.createFile(directory.resolve(other));
        }

        for (int hour = 0; hour < 4; hour++) {
            Instant now = START.plus(Duration.ofHours(hour));
            backups.complete(Files.writeString(backups.file(now, hour == 3), "hour " + hour), 2, now);
        }

        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("one-20270108T140000Z.zip",
                "one-20270108T150000Z.zip.age", "one-latest", "one-clone-20200101T000000Z.zip",
                "one-before-upgrade.zip",
                "one-20990101T000000Z.zip");
        assertThat(directory.resolve("one-latest")).hasContent("hour 3");
    }
}
