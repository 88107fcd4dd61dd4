package io.myriad.local.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

final class ManagementTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | {"status":"UP"} |
            503 | {"components":{"store":{"status":"DOWN","details":{"failure":"no space left"}},"other":{"status":"UP","details":{"a":1}}}} | failure: no space left
            503 | {"components":{"store":{"status":"DOWN","details":{"log":"3 entries behind","progress":7}}}} | log: 3 entries behind
            503 | {"components":{"readinessState":{"status":"OUT_OF_SERVICE"}}} | is starting or stopping
            500 | }garbage{ | answers with something else at its management port
            """)
    void tellsWhyAServiceIsNotReady(int code, String body, String problem) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/actuator/health/readiness", exchange -> {
            try (exchange) {
                byte[] answer = body.getBytes(UTF_8);
                exchange.sendResponseHeaders(code, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        server.start();
        try {
            Management management = new Management(server.getAddress().getPort(), Path.of("no token"));
            assertThat(management.problem().orElse(null)).isEqualTo(problem);
            assertThat(management.isReady()).isEqualTo(problem == null);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"components": {"store": {"status": "OUT_OF_SERVICE", "details": {"missingData" : "no log"}}}} | true
            {"components":{"store":{"status":"DOWN","details":{"failure":{"missingData":1}}}}}             | false
            {"components":{"store":{"status":"UP","details":{"missingData":"no log"}}}}                    | false
            }"missingData":{                                                                               | false
            """)
    void findsADetailOnlyAmongTheProblems(String body, boolean found) {
        assertThat(new Management.ErrorResponseException("HTTP status 503", body).reports("missingData"))
                .isEqualTo(found);
    }

    @Test
    void tellsThatAServiceDoesNotAnswer() {
        assertThat(new Management(1, Path.of("no token")).problem()).contains("does not answer at port 1");
    }
}
