package io.myriad.local.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Map;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.local.cluster.JavaCommand;
import io.myriad.terminal.Terminal;

import static org.assertj.core.api.Assertions.assertThat;

final class SessionTest {
    /** The checkout has the directories docker and helm, and is on the PATH of users of its launcher. */
    @Test
    void aDirectoryIsNoProgram(@TempDir Path directory) throws IOException {
        Files.createDirectories(directory.resolve("checkout/docker"));
        Path program = Files.createFile(Files.createDirectory(directory.resolve("bin")).resolve("docker"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Session session = new Session(Terminal.ofProcess(Map.of()),
                Map.of("PATH", directory.resolve("checkout") + ":" + program.getParent()), JavaCommand::ofThisProcess,
                InstantSource.system(), new Random(1));

        assertThat(session.findOnPath("docker")).contains(program);
    }
}
