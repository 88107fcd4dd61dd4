package io.myriad.store;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import io.myriad.testing.ActuatorClient;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT, properties = {"myriad.store.name=one",
        "myriad.store.listen-client-urls=http://127.0.0.1:0"})
@DirtiesContext
final class StoreApplicationTest {
    @TempDir
    private static Path directory;

    private final ActuatorClient actuator;

    StoreApplicationTest(@Value("${local.server.port}") int port) {
        this.actuator = new ActuatorClient(port);
    }

    @DynamicPropertySource
    static void properties(DynamicPropertyRegistry properties) {
        properties.add("myriad.store.data-dir", () -> directory.resolve("data").toString());
    }

    @Test
    void becomesReadyAndLeads() {
        Await.until("the service is ready", () -> actuator.status("health/readiness") == 200);
        assertThat(actuator.body("info")).contains("\"service\":\"store\"", "\"role\":\"leader\"",
                "\"leader\":\"one\"");
    }

    @Test
    void describesRaft() {
        Await.until("the service is ready", () -> actuator.status("health/readiness") == 200);
        assertThat(actuator.body("raft")).contains("\"term\":1", "\"name\":\"one\"");
    }

    @Test
    void exportsItsMetricsWithThoseOfTheJvm() {
        assertThat(actuator.body("prometheus")).contains("etcd_server_is_leader 1", "jvm_memory_used_bytes",
                "process_start_time_seconds");
    }

}
