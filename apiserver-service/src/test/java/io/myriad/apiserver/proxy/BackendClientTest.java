package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatIOException;

final class BackendClientTest {
    private static Backend at(InetSocketAddress address) {
        return new Backend(address, "node", null, Backend.CONNECT_TIMEOUT);
    }

    /** Only the decision is tested, so nothing is contacted. */
    @Test
    void anIsolatedServerAllowsOnlyTheLoopbackInterface() throws IOException {
        Backend remote = at(new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 10250));
        try (BackendClient isolated = new BackendClient(true); BackendClient connected = new BackendClient(false)) {
            isolated.requireAllowed(at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 10250)));
            connected.requireAllowed(remote);
            for (Backend backend : List.of(remote, at(InetSocketAddress.createUnresolved("node.invalid", 10250)))) {
                assertThatIOException().isThrownBy(() -> isolated.requireAllowed(backend))
                        .withMessageContainingAll("--isolated", "node:10250");
            }
        }
    }
}
