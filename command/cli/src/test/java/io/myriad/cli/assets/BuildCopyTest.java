package io.myriad.cli.assets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.JavaCommand;

import static org.assertj.core.api.Assertions.assertThat;

final class BuildCopyTest {

    @Test
    void theCopyOutlivesTheBuildAndHasItsRuntimeAndTimes(@TempDir Path directory) throws IOException {
        Path build = directory.resolve("libexec");
        Path java = Files.createFile(Files.createDirectories(build.resolve("runtime/bin")).resolve("java"));
        FileTime recorded = FileTime.fromMillis(1_000_000);
        Files.setLastModifiedTime(Files.writeString(build.resolve("services.jar"), "jar"), recorded);
        Files.createFile(build.resolve("used"));
        Path target = Files.createDirectory(directory.resolve("copy"));
        Files.createFile(target.resolve("of-an-earlier-export.jar"));

        JavaCommand copy = BuildCopy.copy(new JavaCommand(java, build), target);
        ClusterDirectory.delete(build);

        assertThat(copy.java()).isEqualTo(target.resolve("runtime/bin/java")).exists();
        assertThat(target.toFile().list()).containsExactlyInAnyOrder("runtime", "services.jar");
        assertThat(Files.getLastModifiedTime(target.resolve("services.jar"))).isEqualTo(recorded);
    }
}
