package io.myriad.allinone;

import java.net.URI;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.http.transport.InProcessTransport;
import io.myriad.control.client.Credentials;
import io.myriad.control.client.InProcessServers;
import io.myriad.control.http.ServerConnection;

/** Finds the API server of this process by its loopback address. */
public final class InProcessApiServers implements InProcessServers {
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");
    /**
     * Whether this JVM records a startup cache. Every second connection then uses the network, so that the cache also
     * knows which methods services in processes of their own run often.
     */
    static final boolean RECORDING = Boolean.getBoolean("myriad.recording");
    private static final AtomicInteger CONNECTIONS = new AtomicInteger();

    @Override
    public @Nullable ServerConnection connect(URI server, Credentials credentials) {
        if (RECORDING && CONNECTIONS.getAndIncrement() % 2 == 0) {
            return null;
        }
        return "https".equals(server.getScheme()) && LOOPBACK.contains(server.getHost())
                && InProcessTransport.served(server.getPort()) ? new InProcessConnection(server, credentials) : null;
    }
}
