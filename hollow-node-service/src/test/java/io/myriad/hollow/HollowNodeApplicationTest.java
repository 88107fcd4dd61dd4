package io.myriad.hollow;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import io.myriad.testing.ActuatorClient;
import io.myriad.testing.Kubeconfigs;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT, properties = {
        "myriad.hollow-nodes.secure-port=0", "myriad.hollow-nodes.nodes=3"})
@DirtiesContext
final class HollowNodeApplicationTest {
    @TempDir
    private static Path directory;

    private final ActuatorClient actuator;

    HollowNodeApplicationTest(@Value("${local.server.port}") int port) {
        this.actuator = new ActuatorClient(port);
    }

    @DynamicPropertySource
    static void properties(DynamicPropertyRegistry properties) throws IOException {
        properties.add("myriad.hollow-nodes.kubeconfig", Kubeconfigs.withoutServer(directory)::toString);
    }

    @Test
    void isLiveButNotReadyWithoutAnApiServer() {
        assertThat(actuator.status("health/liveness")).isEqualTo(200);
        assertThat(actuator.status("health/readiness")).isEqualTo(503);
        assertThat(actuator.body("info")).contains("\"service\":\"hollow-nodes\"");
    }

    @Test
    void describesItsNodes() {
        assertThat(actuator.body("nodes")).contains("\"nodes\":3", "\"ready\":0");
    }

}
