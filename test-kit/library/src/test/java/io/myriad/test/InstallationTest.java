package io.myriad.test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class InstallationTest {
    @TempDir
    Path temporary;

    private ServerArtifact artifact(String id, int mebibytes) throws IOException {
        Path archive = temporary.resolve("server.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.putNextEntry(new ZipEntry("runtime/bin/java"));
            zip.putNextEntry(new ZipEntry("lib/a.jar"));
        }
        return new ServerArtifact(archive.toUri().toURL(), id, FileTime.fromMillis(2_000), mebibytes);
    }

    @Test
    void unpacksAgainOnlyIfAFileIsMissing() throws IOException {
        WorkDirectory work = new WorkDirectory(temporary);
        Path server = work.install(artifact("1", 1));
        Path jar = server.resolve("lib/a.jar");
        assertThat(Files.getLastModifiedTime(jar).toMillis()).isEqualTo(2_000);

        Files.writeString(jar, "kept");
        work.install(artifact("1", 1));
        assertThat(jar).hasContent("kept");

        Files.delete(server.resolve("runtime/bin/java"));
        work.install(artifact("1", 1));
        assertThat(server.resolve("runtime/bin/java")).isExecutable();
    }

    @Test
    void deletesOnlyServersThatAreNoLongerUsed() throws IOException {
        WorkDirectory work = new WorkDirectory(temporary);
        Path recent = work.install(artifact("1", 1));
        Path old = Files.setLastModifiedTime(work.install(artifact("2", 1)), FileTime.fromMillis(2_000));
        work.install(artifact("3", 1));
        assertThat(old).doesNotExist();
        assertThat(recent).exists();
    }

    @Test
    void passesOnlyTheVariablesOfTheDynamicLinker() {
        assertThat(List.of("LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH", "BUILD_ID", "OLD_TOKEN", "LDAP_PASSWORD"))
                .filteredOn(ServerProcess::isForDynamicLinker).containsExactly("LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH");
    }

    @Test
    void reportsAFullDirectory() {
        assertThatThrownBy(() -> new WorkDirectory(temporary).install(artifact("1", 2_000_000_000)))
                .hasMessageContainingAll("MiB are free", "myriad.test.directory");
    }

    @Test
    void rejectsADirectoryThatOthersCanWrite() throws IOException {
        Path root = new WorkDirectory(temporary).createClusterDirectory().getParent();
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThatThrownBy(() -> new WorkDirectory(temporary)).hasMessageContaining("another user");
    }

    @Test
    void reportsAnUnsupportedPlatform() {
        assertThatThrownBy(() -> ServerArtifact.platform("Windows 11", "amd64")).hasMessageContainingAll("Windows 11",
                "WSL 2");
    }

    @Test
    void namesTheMissingArtifact() {
        String platform = ServerArtifact.platform("Mac OS X", "aarch64");
        assertThatThrownBy(() -> ServerArtifact.find(ClassLoader.getPlatformClassLoader(), platform, null))
                .hasMessageEndingWith("io.myriad:myriad-test-server with the classifier darwin-arm64");
    }
}
