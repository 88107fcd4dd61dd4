package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;
import io.myriad.testing.Peers;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code check operator} runs an operator that needs the pod of its chart. Needs Helm and bubblewrap. */
@Tag("operators")
class ShippedOperatorTest {
    private static final Path CHART = MyriadCommand.checkout()
            .resolve("tests/system-tests/src/test/resources/operator-chart");
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @TempDir
    Path home;
    private Program check;

    @BeforeEach
    void build() throws Exception {
        new MyriadCommand(home).run("build");
        Files.createSymbolicLink(home.resolve("helm"), Peers.program("helm"));
        // A path below the test's directory identifies the operator's processes.
        Files.copy(CHART.resolve("mirror.py"), home.resolve("mirror.py"));
        Files.writeString(home.resolve("values.yaml"), "{mode: fast, level: 1}");
        Files.writeString(home.resolve("sample.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: sample}}");
        check = new Program(MyriadCommand.checkout().resolve("myriad"), home, MyriadCommand.TRAINING, "check",
                "operator", "--manifests=" + CHART, "--values=values.yaml", "--set=level=2", "--release=blue",
                "--sample=sample.yaml", "--quiet-period=3s", "--only=cleans-up").within(LIMIT)
                .with("MYRIAD_HOME", home.resolve("myriad").toString())
                .with("PATH", home + ":" + System.getenv("PATH"));
    }

    private String output(int exitCode, String... flags) {
        Program.Output output = check.call(Stream
                .concat(Stream.of(flags), Stream.of("--", "python3", home + "/mirror.py", "--listen=none"))
                .toArray(String[]::new));
        assertThat(output.exitCode()).as(output.err() + output.out()).isEqualTo(exitCode);
        return output.err() + output.out();
    }

    @Test
    void theOperatorGetsItsPodAndTheHostStaysUnchanged() throws Exception {
        assertThat(output(2, "--in-cluster", "--deployment-args"))
                .contains("secrets/fast-2-blue-" + Files.getAttribute(home, "unix:uid"),
                        "variables left out: CLOUD_TOKEN", "volumes left out: /logs (hostPath)", "hooks left out: Job",
                        "--values values.yaml --set level=2 --release blue", "--deployment-args --in-cluster")
                .doesNotContain("sesame");

        assertThat(Stream.of("/mirror-mode", "/etc/mirror", "/tmp/mirror-started").map(Path::of))
                .noneMatch(Files::exists);
        Await.until("no process is left", TestCluster.PATIENCE, () -> ProcessHandle.allProcesses()
                .noneMatch(process -> process.info().commandLine().orElse("").contains(home.toString())));
    }

    @Test
    void theErrorNamesTheMissingFlags() {
        assertThat(output(1)).contains("--in-cluster gives it", "--deployment-args adds");
    }

    @Test
    void aMissingHelmIsReportedBeforeTheClusterStarts() throws Exception {
        Files.delete(home.resolve("helm"));
        check = check.with("PATH", Stream.of(System.getenv("PATH").split(":", -1))
                .filter(directory -> !Files.exists(Path.of(directory, "helm"))).collect(Collectors.joining(":")));

        assertThat(output(1)).contains("helm is not on the PATH").doesNotContain("Starting a cluster");
    }

    @Test
    void anUnusableBubblewrapIsReportedBeforeTheClusterStarts() throws Exception {
        Files.setPosixFilePermissions(
                Files.writeString(home.resolve("bwrap"), "#!/bin/sh\necho 'no namespaces' >&2; exit 1"),
                PosixFilePermissions.fromString("rwx------"));

        assertThat(output(1, "--in-cluster")).contains("bubblewrap cannot run here (no namespaces)")
                .doesNotContain("Starting a cluster");
    }
}
