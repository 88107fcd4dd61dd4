package io.myriad.dashboard.controlplane;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.Test;

import io.myriad.control.client.Credentials;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class ActuatorProbeTest {
    @Test
    void aSilentReplicaDoesNotHideAnUnreadyOne() throws IOException {
        HttpServer unready = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        unready.createContext("/actuator/health/readiness", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(503, 0);
                exchange.getResponseBody()
                        .write("""
                                {"status": "DOWN", "components": {"store": {"status": "DOWN", "details": {"leader": "none"}}}}"""
                                .getBytes(UTF_8));
            }
        });
        unready.start();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Probe probe = new ActuatorProbe(List.of("scheduler=http://127.0.0.1:" + silent.getLocalPort(),
                    "store=http://127.0.0.1:" + unready.getAddress().getPort()), "component", null, Credentials.NONE);

            assertThat(probe.read()).map(reading -> reading.name() + " " + reading.problem())
                    .containsExactly("scheduler@127.0.0.1 does not respond", "store@127.0.0.1 leader: none");
        } finally {
            unready.stop(0);
        }
    }
}
