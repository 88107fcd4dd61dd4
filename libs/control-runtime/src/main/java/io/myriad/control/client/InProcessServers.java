package io.myriad.control.client;

import java.net.URI;

import org.jspecify.annotations.Nullable;

import io.myriad.control.http.ServerConnection;

/**
 * Finds API servers that run in this JVM and can be called without a network. Implementations are loaded with {@link
 * java.util.ServiceLoader}.
 */
public interface InProcessServers {
    /** Returns a connection to the server at this address, or null if it is not currently running in this JVM. */
    @Nullable
    ServerConnection connect(URI server, Credentials credentials);
}
