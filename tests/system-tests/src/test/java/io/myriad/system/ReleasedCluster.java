package io.myriad.system;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** The archived directory of a cluster that a released version created and stopped. */
final class ReleasedCluster {
    private static final Pattern STATE_PORT = Pattern.compile("(?m)^( +[a-z-]+/[a-z]+: )(\\d+)$");
    private static final Pattern SERVER_PORT = Pattern.compile("(https://127\\.0\\.0\\.1:)(\\d+)");

    private ReleasedCluster() {}

    /**
     * Extracts a cluster with one store member and assigns it reserved ports. The archived ports may be in use, because
     * every other cluster chooses its ports at random from the same range.
     */
    static void unpack(String archive, Path directory) throws IOException {
        extract(archive, directory);
        Map<String, Integer> replacements = new HashMap<>();
        replacePorts(directory.resolve("cluster.yaml"), STATE_PORT, replacements);
        try (DirectoryStream<Path> kubeconfigs = Files.newDirectoryStream(directory.resolve("pki"), "*.conf")) {
            for (Path kubeconfig : kubeconfigs) {
                replacePorts(kubeconfig, SERVER_PORT, replacements);
            }
        }
    }

    private static void replacePorts(Path file, Pattern port, Map<String, Integer> replacements) throws IOException {
        String text = Files.readString(file);
        assertThat(text).as("%s", file).containsPattern(port);
        Files.writeString(file, port.matcher(text).replaceAll(
                match -> match.group(1) + replacements.computeIfAbsent(match.group(2), _ -> FreePorts.one())));
    }

    private static void extract(String archive, Path directory) throws IOException {
        Files.createDirectories(directory);
        try (InputStream file = Objects
                .requireNonNull(ReleasedCluster.class.getResourceAsStream("/released/" + archive));
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(zip, target);
                }
            }
        }
    }
}
