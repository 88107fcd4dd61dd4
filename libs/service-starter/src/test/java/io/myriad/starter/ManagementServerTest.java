package io.myriad.starter;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.management.HeapDumpWebEndpoint;
import org.springframework.context.ConfigurableApplicationContext;

import io.myriad.testing.ActuatorClient;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class ManagementServerTest {
    @Test
    void managementPropertiesChooseAddressPortAndExposure() {
        ActuatorClient exposed = new ActuatorClient(FreePorts.one());
        try (ConfigurableApplicationContext context = ActuatorTest.run("--management.server.port=" + exposed.port(),
                "--management.server.address=127.0.0.1",
                "--management.endpoints.web.exposure.include=health,loggers,heapdump")) {
            assertThat(exposed.status("env")).isEqualTo(404);
            assertThat(context.getBeanNamesForType(HeapDumpWebEndpoint.class)).hasSize(1);
            assertThat(exposed.status("health/readiness")).isEqualTo(200);
            assertThat(exposed.post("loggers/example", "{\"configuredLevel\":\"DEBUG\"}")).isEqualTo(204);
            assertThat(LoggerFactory.getLogger("example").isDebugEnabled()).isTrue();
        }
    }

    @Test
    void withATokenFileOnlyHealthIsOpen(@TempDir Path directory) throws IOException {
        int port = FreePorts.one();
        try (var _ = ActuatorTest.run("--management-port=" + port,
                "--myriad.management.token-file=" + Files.writeString(directory.resolve("token"), "right\n"))) {
            assertThat(new ActuatorClient(port, "right").status("env")).isEqualTo(200);
            assertThat(new ActuatorClient(port, "wrong").status("env")).isEqualTo(401);
            ActuatorClient anonymous = new ActuatorClient(port);
            assertThat(anonymous.status("health/readiness")).isEqualTo(200);
            assertThat(List.of("", "env", "health/../env", "health/%2e%2e/env", "health;/../env"))
                    .map(anonymous::status)
                    .containsOnly(401);
        }
    }

    @Test
    void aPortInUseIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> ActuatorTest.run("--management-port=" + taken.getLocalPort()))
                    .extracting(StartupFailures::describe)
                    .isEqualTo("--management-port: port " + taken.getLocalPort() + " is in use");
        }
    }
}
