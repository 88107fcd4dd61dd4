package io.myriad.control.client;

import java.net.URI;

import org.jspecify.annotations.Nullable;

import io.myriad.control.http.ServerConnection;

/**
 * Finds API servers that run in this JVM and can be called without a network. Implementations are loaded with {@link
 * java.util.ServiceLoader}.
 */
public interface InProcessServers {
    /** A connection to the server at this address, or null when it is not in this JVM, or not now. */
    @Nullable
    ServerConnection connect(URI server, Credentials credentials);
}
