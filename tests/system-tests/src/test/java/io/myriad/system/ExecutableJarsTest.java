package io.myriad.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.ActuatorClient;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** The jars that {@code ./mvnw package} builds, started with {@code java -jar}. */
@Tag("packages")
final class ExecutableJarsTest {
    private static final List<String> MODULES = List.of("store-service", "apiserver-service", "controller-service",
            "scheduler-service", "hollow-node-service");
    private static final Duration STARTUP_LIMIT = Duration.ofMinutes(3);

    @TempDir
    private Path directory;
    private final Deque<Process> processes = new ArrayDeque<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void eachContainsOnlyItsOwnDependenciesAndItsMetadata() throws IOException {
        for (String module : MODULES) {
            try (JarFile jar = new JarFile(jar(module).toFile())) {
                List<String> names = jar.stream().map(JarEntry::getName).toList();
                assertThat(names).as(module)
                        .noneMatch(name -> name.matches("BOOT-INF/lib/.*(-service-|rocksdb|quic).*"));
                assertThat(names.stream().anyMatch(name -> name.contains("jraft"))).as("JRaft in " + module)
                        .isEqualTo(module.equals("store-service"));
                JarEntry metadata = jar.getJarEntry("META-INF/spring-configuration-metadata.json");
                assertThat(jar.getInputStream(metadata)).asString(StandardCharsets.UTF_8).contains("\"sourceType\"",
                        "\"description\"", "\"defaultValue\"");
            }
        }
    }

    @Test
    void formAClusterThatIsConfiguredByAFileAndVariables() throws IOException {
        int storePort = FreePorts.one();
        int apiPort = FreePorts.one();
        Files.writeString(directory.resolve("tokens"), "token-of-the-test,tester,1,system:masters\n");
        Files.writeString(directory.resolve("kubeconfig"), """
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d", insecure-skip-tls-verify: true}}]
                users: [{name: u, user: {token: token-of-the-test}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(apiPort));
        Files.writeString(directory.resolve("application.yaml"), """
                myriad:
                  store.listen-client-urls: http://127.0.0.1:%d
                  apiserver:
                    etcd-servers: ${myriad.store.listen-client-urls}
                    secure-port: %d
                    token-auth-file: tokens
                  controller: {kubeconfig: kubeconfig, secure-port: 0}
                  scheduler: {kubeconfig: kubeconfig, secure-port: 0}
                  hollow-nodes: {kubeconfig: kubeconfig, secure-port: 0, nodes: 2}
                """.formatted(storePort, apiPort));
        Map<String, ActuatorClient> actuators = new HashMap<>();
        for (String module : MODULES) {
            ActuatorClient actuator = start(module);
            actuators.put(module, actuator);
            Await.until(module + " is ready", STARTUP_LIMIT, () -> {
                assertThat(processes.getFirst().isAlive()).as(Files.readString(directory.resolve(module + ".log")))
                        .isTrue();
                return actuator.status("health/readiness") == 200;
            });
            assertThat(actuator.body("info")).containsPattern("\"version\":\"\\d+\\.\\d+");
        }
        assertThat(actuators.get("hollow-node-service").body("nodes")).contains("\"ready\":2");
        assertThat(actuators.get("apiserver-service").body("watchcaches"))
                .contains("\"resource\":\"nodes\",\"ready\":true,\"objects\":2");
        Await.until("the scheduler leads",
                () -> actuators.get("scheduler-service").body("info").contains("\"role\":\"leader\""));
    }

    private ActuatorClient start(String module) throws IOException {
        int port = FreePorts.one();
        ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-Xmx512m", "-jar", jar(module).toString()).directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(directory.resolve(module + ".log").toFile());
        builder.environment().put("MANAGEMENT_SERVER_PORT", Integer.toString(port));
        builder.environment().remove("KUBERNETES_SERVICE_HOST");
        processes.push(builder.start());
        return new ActuatorClient(port);
    }

    static Path jar(String module) throws IOException {
        try (Stream<Path> files = Files.list(MyriadCommand.checkout().resolve(module).resolve("target"))) {
            return files.filter(file -> file.toString().endsWith("-exec.jar")).findFirst().orElseThrow();
        }
    }
}
