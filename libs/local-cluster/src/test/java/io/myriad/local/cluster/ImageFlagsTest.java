package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The images start their JVM from a shell script, which has to follow the tuning of {@link JavaCommand}. */
final class ImageFlagsTest {
    private static final Path SCRIPT = Path.of(System.getProperty("basedir", "."), "../../docker/bin/myriad-service");
    /** Containers keep address space randomization for the startup cache. */
    private static final List<String> LOCAL_ONLY = List.of("-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0");

    @ParameterizedTest
    @EnumSource
    void containersHaveTheFlagsOfALargeLocalCluster(ServiceKind kind) throws IOException {
        Cluster.ProcessSpec process = new Cluster.ProcessSpec(kind.key(), kind.mainClass(), List.of(),
                List.of(new Component(kind, 1, 2)), false);
        List<String> flags = new JavaCommand(Path.of("java"), Path.of("build")).of(process, 10_000, 24 << 10, 0)
                .stream().filter(flag -> flag.startsWith("-XX:") && !LOCAL_ONLY.contains(flag)).toList();

        assertThat(Files.readString(SCRIPT).split("[\\s\"']+", -1)).containsAll(flags);
    }
}
