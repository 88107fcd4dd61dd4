package io.myriad.files;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What kubectl v1.37 does with the same files. */
class TextFileTest {
    private static final String TEXT = "a: 1\nname: büro\n";

    @TempDir
    Path directory = Path.of("");

    @Test
    void readsWhatKubectlReads() throws Exception {
        assertThat(read(TEXT, StandardCharsets.UTF_8)).isEqualTo(TEXT);
        for (Charset charset : new Charset[]{StandardCharsets.UTF_8, StandardCharsets.UTF_16LE,
                StandardCharsets.UTF_16BE}) {
            assertThat(read('\uFEFF' + TEXT, charset)).as("%s with a mark", charset).isEqualTo(TEXT);
            assertThat(TextFile.readUtf8(directory.resolve("file"))).isEqualTo(TEXT.getBytes(StandardCharsets.UTF_8));
            assertThat(TextFile.readAscii(directory.resolve("file"))).isEqualTo(TEXT);
        }
        assertThat(read("", StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void refusesTheRestWithFileAndLine() throws Exception {
        assertThatThrownBy(() -> read(TEXT, StandardCharsets.ISO_8859_1)).isInstanceOf(IOException.class)
                .hasMessage(directory.resolve("file") + ":2: is not UTF-8 text: save the file as UTF-8");
        assertThat(TextFile.readAscii(directory.resolve("file"))).startsWith("a: 1\nname: b").endsWith("ro\n");
        assertThatThrownBy(() -> read(TEXT, StandardCharsets.UTF_16LE)).isInstanceOf(IOException.class)
                .hasMessage(directory.resolve("file") + ":1: is not UTF-8 text: save the file as UTF-8");
    }

    @Test
    void saysWhyThereIsNothingToRead() throws Exception {
        Path missing = directory.resolve("missing");
        assertThatThrownBy(() -> TextFile.read(missing)).hasMessage(missing + ": no such file or directory");
        Path link = Files.createSymbolicLink(directory.resolve("link"), missing);
        assertThatThrownBy(() -> TextFile.read(link)).hasMessage(link + ": is a link to a file that does not exist");
        assertThatThrownBy(() -> TextFile.read(directory)).hasMessage(directory + ": is a directory");
        Path below = Files.createFile(directory.resolve("file")).resolve("below");
        assertThatThrownBy(() -> TextFile.read(below)).hasMessage(below + ": Not a directory");
        Path zeros = Path.of("/dev/zero");
        assertThatThrownBy(() -> TextFile.read(zeros)).hasMessage(zeros + ": is larger than 16 MiB");
        assertThat(FileErrors.describe(new AccessDeniedException("x"))).isEqualTo("x: permission denied");
    }

    @Test
    void replacesAFileAsAWhole() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "old");
        TextFile.replace(file, "büro");
        assertThat(file).hasContent("büro");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");

        Path below = Files.createDirectories(directory.resolve("taken/by")).getParent();
        assertThatThrownBy(() -> TextFile.replace(below, "new")).isInstanceOfSatisfying(IOException.class,
                e -> assertThat(FileErrors.describe(e)).startsWith(below + ": "));
        Path nowhere = directory.resolve("missing/file");
        assertThatThrownBy(() -> TextFile.replace(nowhere, "new")).isInstanceOfSatisfying(IOException.class,
                e -> assertThat(FileErrors.describe(e))
                        .isEqualTo(nowhere.getParent() + ": no such file or directory"));
        assertThat(directory).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void saysWhatToDoOnAFullDisk() {
        String advice = "no space left on device: free some disk space";
        assertThat(FileErrors.describe(new IOException("No space left on device"))).isEqualTo(advice);
        assertThat(FileErrors.describe(new FileSystemException("x", null, "No space left on device")))
                .isEqualTo("x: " + advice);
    }

    private String read(String text, Charset charset) throws Exception {
        return TextFile.read(Files.write(directory.resolve("file"), text.getBytes(charset)));
    }
}
