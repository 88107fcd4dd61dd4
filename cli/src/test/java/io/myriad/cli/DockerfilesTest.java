package io.myriad.cli;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class DockerfilesTest {
    private static final Path ROOT = Path.of(System.getProperty("basedir", ".")).resolve("..").normalize();

    /** Docker does not find what its client leaves out of the build context. */
    @Test
    void theBuildContextHasWhatImagesCopyAndNothingElse() throws IOException {
        Set<String> copied = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(ROOT.resolve("docker"), "*.Dockerfile")) {
            for (Path file : files) {
                for (String line : Files.readAllLines(file)) {
                    String[] words = line.split(" ");
                    if (words[0].equals("COPY") && !words[1].startsWith("--from=")) {
                        Arrays.stream(words, 1, words.length - 1).map(path -> path.replaceAll("/$", ""))
                                .forEach(copied::add);
                    }
                }
            }
        }
        List<String> sent = Files.readAllLines(ROOT.resolve(".dockerignore")).stream()
                .filter(line -> line.startsWith("!")).map(line -> line.substring(1)).toList();
        assertThat(sent).containsExactlyInAnyOrderElementsOf(copied);
    }
}
