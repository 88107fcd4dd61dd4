package io.myriad.apiserver.http.transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.myriad.apiserver.share.RequestContext;

import static org.assertj.core.api.Assertions.assertThat;

/** A server for four ordinary connections, with a reserve of two. */
final class ReservedConnectionsTest extends NarrowServer {
    private final List<RawConnection> connections = new ArrayList<>();

    @AfterEach
    void disconnect() throws IOException {
        for (RawConnection connection : connections) {
            connection.close();
        }
    }

    private HttpListener start() throws IOException {
        Times times = new Times();
        times.reserve = 2;
        return start(times, call -> call.respond(
                call.classified(RequestContext.NONE, () -> false, call.path().equals("/essential")) ? 200 : 429,
                new byte[0]));
    }

    private int statusOnNewConnection(HttpListener listener, String path) throws IOException {
        RawConnection connection = connect(listener);
        connections.add(connection);
        connection.send("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n");
        return connection.head().status();
    }

    @Test
    void onlyEssentialUsersGetTheReserve() throws IOException {
        HttpListener listener = start();
        for (int i = 0; i < 4; i++) {
            assertThat(statusOnNewConnection(listener, "/other")).isEqualTo(200);
        }
        assertThat(statusOnNewConnection(listener, "/other")).isEqualTo(429);
        assertThat(statusOnNewConnection(listener, "/essential")).isEqualTo(200);
    }

    @Test
    void essentialUsersLeaveTheOrdinaryConnectionsToOthers() throws IOException {
        HttpListener listener = start();
        for (String path : List.of("/essential", "/essential", "/other", "/other", "/other", "/other")) {
            assertThat(statusOnNewConnection(listener, path)).isEqualTo(200);
        }
    }
}
