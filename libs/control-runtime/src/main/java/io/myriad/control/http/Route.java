package io.myriad.control.http;

import org.jspecify.annotations.Nullable;

/**
 * How a client reaches its servers.
 *
 * @param proxy the proxy, or null to connect directly
 * @param serverName the name for SNI and for verifying the certificate; empty for the URL's host
 * @param compression whether responses are requested with gzip
 * @param connectTimeoutMillis the timeout for connecting, and again for each TLS handshake
 * @param connectRetriesMax the maximum number of retries after which a request fails if it cannot connect
 * @param silenceSeconds the time without data after which a server is pinged; it has the same time to respond
 * @param handshakes the limit that this client shares with others
 * @param inProcess whether a server in this JVM is called without the network
 */
public record Route(@Nullable Proxy proxy, String serverName, boolean compression, int connectTimeoutMillis,
        int connectRetriesMax, int silenceSeconds, HandshakeLimit handshakes, boolean inProcess) {
    private static final int SILENCE_SECONDS = 10;
    /** The route between the services of a cluster. */
    public static final Route DIRECT = nearby(null, "");

    /** Returns a route within a cluster, where compression does not pay and another server may take over. */
    public static Route nearby(@Nullable Proxy proxy, String serverName) {
        return new Route(proxy, serverName, false, 5_000, Integer.MAX_VALUE, SILENCE_SECONDS, HandshakeLimit.NONE,
                true);
    }

    /** Returns a route to a user's cluster, which may be far away. A failure to connect is usually permanent. */
    public static Route remote(@Nullable Proxy proxy, String serverName, boolean compression) {
        return new Route(proxy, serverName, compression, 10_000, 3, SILENCE_SECONDS, HandshakeLimit.NONE, true);
    }

    public Route withoutCompression() {
        return new Route(proxy, serverName, false, connectTimeoutMillis, connectRetriesMax, silenceSeconds, handshakes,
                inProcess);
    }

    /** Returns this route with the timeouts of a kubelet's client, which always uses the network. */
    public Route ofKubelet(HandshakeLimit sharedHandshakes) {
        return new Route(proxy, serverName, compression, 10_000, 0, 30, sharedHandshakes, false);
    }
}
