package io.myriad.cli.archive;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** A command that is killed leaves neither an unfinished archive nor the keys in its scratch directory. */
final class ZipArchiveTest {
    private static final FileTime LONG_AGO = FileTime.fromMillis(0);

    @TempDir
    Path directory = Path.of("");

    /** Begins an archive, and waits to be killed. */
    public static void main(String[] arguments) throws IOException {
        try (ZipArchive archive = ZipArchive.create(Path.of(arguments[0]));
                ScratchDirectory scratch = ScratchDirectory.create()) {
            archive.add("key", Files.readAllBytes(Files.writeString(scratch.path().resolve("key"), "secret")));
            System.out.println("writing");
            var _ = System.in.read();
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private void save() throws IOException {
        try (ZipArchive archive = ZipArchive.create(directory.resolve("other.zip"))) {
            archive.finish();
        }
    }

    @Test
    void theFilesOfAWriterStayUntilItIsKilled() throws Exception {
        Process writer = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + directory, "-cp", System.getProperty("java.class.path"),
                ZipArchiveTest.class.getName(), directory.resolve("backup.zip").toString()).start();
        try (BufferedReader output = writer.inputReader()) {
            assertThat(output.readLine()).isEqualTo("writing");
            List<Path> temporary = files();
            for (Path file : temporary) {
                Files.setLastModifiedTime(file, LONG_AGO);
            }
            save();
            assertThat(temporary).hasSize(2).allMatch(Files::exists);

            writer.toHandle().destroyForcibly();

            Await.until("the files are deleted", Duration.ofMinutes(1),
                    () -> temporary.stream().noneMatch(Files::exists));
        } finally {
            writer.destroyForcibly();
        }
    }

    @Test
    void theNextArchiveDeletesAnAbandonedOneAndNoOtherFile() throws IOException {
        Files.setLastModifiedTime(Files.createFile(directory.resolve(".myriad-123.part")), LONG_AGO);
        Path foreign = Files.setLastModifiedTime(Files.createFile(directory.resolve(".download.part")), LONG_AGO);

        save();

        assertThat(files()).containsExactlyInAnyOrder(foreign, directory.resolve("other.zip"));
    }
}
