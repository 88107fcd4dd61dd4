package io.myriad.allinone;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.files.TextFile;
import io.myriad.testing.ActuatorClient;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** The real process, with one Actuator on the management ports of its services. */
final class AllInOneApplicationTest {
    private static final ActuatorClient PROCESS = new ActuatorClient(FreePorts.one());
    private static final ActuatorClient STORE = new ActuatorClient(FreePorts.one());
    private static final ActuatorClient SCHEDULER = new ActuatorClient(FreePorts.one());
    private static final int NO_API_SERVER = FreePorts.one();

    @TempDir
    private static Path directory;
    private static Process process;
    private static int generation;

    @BeforeAll
    static void start() throws Exception {
        Files.writeString(directory.resolve("kubeconfig"), """
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d"}}]
                contexts: [{name: x, context: {cluster: c}}]
                current-context: x
                """.formatted(NO_API_SERVER));
        Files.writeString(directory.resolve("application.yaml"), "myriad.scheduler.secure-port: 0");
        ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
                AllInOneApplication.class.getName(), "--arguments=arguments").directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(directory.resolve("log").toFile());
        builder.environment().putAll(
                Map.of("MANAGEMENT_SERVER_PORT", Integer.toString(PROCESS.port()), "MYRIAD_STORE_NAME",
                        "from-variable"));
        process = builder.start();
        apply(SCHEDULER.port(), "");
    }

    @AfterAll
    static void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    private static void apply(int schedulerPort, String schedulerFlag) throws Exception {
        generation++;
        TextFile.replace(directory.resolve("arguments"), """
                generation %d
                [store]
                --data-dir=data
                --listen-client-urls=http://127.0.0.1:0
                --management-port=%d
                [scheduler]
                --kubeconfig=kubeconfig
                --emulated-version=1.36
                --management-port=%d
                %s
                """.formatted(generation, STORE.port(), schedulerPort, schedulerFlag));
        Path applied = directory.resolve("arguments.applied");
        Await.until("the generation is applied", () -> {
            assertThat(process.isAlive()).as("the process runs").isTrue();
            return Files.exists(applied) && Files.readString(applied).strip().equals(Integer.toString(generation));
        });
    }

    @Test
    void readinessInfoAndMetricsOfAPortAreThoseOfItsService() {
        assertThat(STORE.body("health/readiness")).contains("\"store\"").doesNotContain("\"scheduler\"");
        assertThat(SCHEDULER.status("health/readiness")).isEqualTo(503);
        assertThat(STORE.body("info")).contains("\"service\":\"store\"", "\"leader\":\"from-variable\"", "\"version\"");
        assertThat(SCHEDULER.body("info")).contains("\"service\":\"scheduler\"", "\"role\":\"standby\"");
        assertThat(STORE.body("prometheus")).contains("etcd_server_is_leader", "jvm_memory_used_bytes")
                .doesNotContain("scheduler_pending_pods");
        assertThat(SCHEDULER.body("prometheus")).contains("scheduler_pending_pods", "jvm_memory_used_bytes");
    }

    @Test
    void infoReportsTheEmulatedVersion() {
        assertThat(List.of(PROCESS, STORE, SCHEDULER))
                .allSatisfy(port -> assertThat(port.body("info")).contains("\"kubernetesVersion\":\"v1.36."));
    }

    @Test
    void theOtherEndpointsDescribeTheProcess() {
        assertThat(PROCESS.status("health/liveness")).isEqualTo(200);
        assertThat(PROCESS.get("health/readiness").body()).contains("\"store\"", "\"scheduler\"");
        assertThat(PROCESS.body("metrics")).contains("etcd_server_is_leader", "scheduler_pending_pods",
                "jvm.memory.used");
        assertThat(PROCESS.body("configprops/myriad.store")).contains("\"name\":\"from-variable\"");
        assertThat(PROCESS.body("configprops/myriad.scheduler")).contains("\"securePort\":0");
        assertThat(PROCESS.body("env/myriad.scheduler.secure-port")).contains("\"value\":0");
        assertThat(SCHEDULER.body("raft")).contains("\"role\":\"leader\"");
        assertThat(STORE.body("schedulingqueue")).contains("\"active\":0");
        assertThat(PROCESS.status("watchcaches")).as("no API server runs").isEqualTo(404);
        assertThat(PROCESS.status("heapdump")).isEqualTo(404);
    }

    @Test
    void theVerbosityOfAServiceLastsAsLongAsItsFlag() throws Exception {
        apply(SCHEDULER.port(), "--v=4");
        assertThat(SCHEDULER.body("loggers/io.myriad.scheduler")).contains("\"effectiveLevel\":\"DEBUG\"");
        assertThat(SCHEDULER.body("loggers/io.myriad.store")).contains("\"effectiveLevel\":\"INFO\"");
        apply(SCHEDULER.port(), "");
        assertThat(SCHEDULER.body("loggers/io.myriad.scheduler")).contains("\"effectiveLevel\":\"INFO\"");
    }

    @Test
    void aManagementPortInUseFailsOnlyItsService() throws Exception {
        apply(STORE.port(), "");
        assertThat(directory.resolve("arguments.failed"))
                .hasContent("scheduler failed to start: --management-port: port " + STORE.port() + " is in use");
        assertThat(STORE.status("health/readiness")).isEqualTo(200);
        apply(SCHEDULER.port(), "");
        assertThat(SCHEDULER.status("health/liveness")).isEqualTo(200);
    }
}
