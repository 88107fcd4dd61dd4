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
 * @param handshakes the limit that this client shares with others
 * @param client the kind of client
 */
public record Route(@Nullable Proxy proxy, String serverName, boolean compression, int connectTimeoutMillis,
        int connectRetriesMax, HandshakeLimit handshakes, Client client) {

    /** The kinds of clients whose requests differ. */
    public enum Client {
        /** Sends each request as it is. */
        PLAIN,
        /** Like {@link #PLAIN}, but with a {@link ConnectionMonitor}, which the services' clients have too. */
        MONITORED,
        /** A service of the control plane. Myriad's API server gets its writes in batches, and omits managed fields. */
        COMPONENT,
        /**
         * Renews the Leases of a service. Like {@link #COMPONENT}, but its responses are handled on platform threads, so
         * that they do not wait behind the service's virtual threads. Its callbacks must not block.
         */
        HEARTBEAT,
        /**
         * Uses the network even for a server in this JVM, and keeps a connection after a request has timed out, for as
         * long as the server answers pings.
         */
        KUBELET
    }

    /** The route between the services of a cluster. */
    public static final Route DIRECT = nearby(null, "");

    /** Returns a route within a cluster, where compression does not pay and another server may take over. */
    public static Route nearby(@Nullable Proxy proxy, String serverName) {
        return new Route(proxy, serverName, false, 5_000, Integer.MAX_VALUE, HandshakeLimit.NONE, Client.PLAIN);
    }

    /** Returns a route to a user's cluster, which may be far away. A failure to connect is usually permanent. */
    public static Route remote(@Nullable Proxy proxy, String serverName, boolean compression) {
        return new Route(proxy, serverName, compression, 10_000, 3, HandshakeLimit.NONE, Client.PLAIN);
    }

    public Route withoutCompression() {
        return new Route(proxy, serverName, false, connectTimeoutMillis, connectRetriesMax, handshakes, client);
    }

    /** Returns this route as a kubelet uses it, with client-go's timeouts. */
    public Route ofKubelet(HandshakeLimit sharedHandshakes) {
        return new Route(proxy, serverName, compression, 10_000, 0, sharedHandshakes, Client.KUBELET);
    }

    /** Returns this route as a service of the control plane uses it. */
    public Route ofComponent() {
        return new Route(proxy, serverName, compression, connectTimeoutMillis, connectRetriesMax, handshakes,
                Client.COMPONENT);
    }

    /** Returns this route as a service of the control plane uses it to renew Leases. */
    public Route ofHeartbeats() {
        return new Route(proxy, serverName, compression, connectTimeoutMillis, connectRetriesMax, handshakes,
                Client.HEARTBEAT);
    }

    /** Returns this route for long-lived watches, which leave a silent server. */
    public Route monitored() {
        return new Route(proxy, serverName, compression, connectTimeoutMillis, connectRetriesMax, handshakes,
                Client.MONITORED);
    }

    public boolean isMonitored() { return client == Client.MONITORED || isComponent(); }

    public boolean isKubelet() { return client == Client.KUBELET; }

    public boolean isComponent() { return client == Client.COMPONENT || client == Client.HEARTBEAT; }

    /** Returns the time without data after which a server is pinged. It has the same time to respond. */
    int silenceSeconds() {
        return isKubelet() ? 30 : 10;
    }
}
