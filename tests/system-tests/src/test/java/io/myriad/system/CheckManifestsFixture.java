package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Await;
import io.myriad.testing.Peers;

import static org.assertj.core.api.Assertions.assertThat;

/** A Git repository in which {@code check manifests} runs, with the real Helm and kubectl. */
abstract class CheckManifestsFixture {
    static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              minReadySeconds: 300
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers:
                  - {name: app, image: "app:1", readinessProbe: {httpGet: {port: 80}}}
            """;

    @TempDir
    Path home;
    Path repository;
    Program git;

    @BeforeEach
    void createRepository() throws Exception {
        new MyriadCommand(home).run("build");
        repository = Files.createDirectory(home.resolve("repository"));
        git = new Program(Path.of("git"), home, Map.of(), "-C", repository.toString(), "-c", "user.name=test", "-c",
                "user.email=test@example.com");
        git.run("init", "--quiet");
    }

    @AfterEach
    void nothingIsLeft() {
        Await.until("no process is left", TestCluster.PATIENCE, () -> ProcessHandle.allProcesses()
                .noneMatch(process -> process.info().commandLine().orElse("").contains(home.toString())));
        assertThat(home.resolve("myriad/clusters")).satisfiesAnyOf(clusters -> assertThat(clusters).doesNotExist(),
                clusters -> assertThat(clusters).isEmptyDirectory());
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(repository.resolve(file).getParent());
        Files.writeString(repository.resolve(file), text);
    }

    void chart(String name, String fields) throws IOException {
        write(name + "/Chart.yaml", "{apiVersion: v2, name: " + name + ", version: 1.0.0, " + fields + "}");
    }

    void commit() {
        git.run("add", "--all");
        git.run("commit", "--quiet", "--message=change");
    }

    /** Returns a program that runs in the repository, with these of upstream's programs first on its PATH. */
    Program inRepository(Path program, List<String> peers, String... arguments) throws IOException {
        Path bin = Files.createTempDirectory(home, "bin");
        for (String peer : peers) {
            Files.createSymbolicLink(bin.resolve(peer.replaceFirst("@.*", "")), Peers.program(peer));
        }
        return new Program(Path.of("sh"), home, MyriadCommand.TRAINING,
                Stream.concat(Stream.of("-c", "cd \"$0\" && exec \"$@\"", repository.toString(), program.toString()),
                        Stream.of(arguments)).toArray(String[]::new))
                .within(TestCluster.PATIENCE).with("MYRIAD_HOME", home.resolve("myriad").toString())
                .with("KUBECONFIG", home.resolve("kubeconfig").toString())
                .with("PATH", bin + ":" + System.getenv("PATH"));
    }

    Program check(String... peers) throws IOException {
        return inRepository(MyriadCommand.checkout().resolve("myriad"), List.of(peers), "check", "manifests",
                "--output=json");
    }

    static JsonNode report(int exitCode, Program.Output output) {
        assertThat(output.exitCode()).as(output.err() + output.out()).isEqualTo(exitCode);
        return JsonMapper.shared().readTree(output.out());
    }

    static Stream<String> findings(JsonNode report) {
        return report.path("findings").valueStream()
                .map(one -> Stream.of("code", "object", "place").map(field -> one.path(field).asString())
                        .collect(Collectors.joining(" ")));
    }
}
