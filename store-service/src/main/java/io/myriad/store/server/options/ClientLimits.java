package io.myriad.store.server.options;

/**
 * Limits for clients of a member.
 *
 * @param maxConnections open connections to all client and metrics addresses; further ones are closed immediately
 * @param maxCalls concurrent calls of a connection
 * @param maxResets stream resets that a client may send within {@link #RESET_WINDOW_SECONDS}
 * @param greetingMillis time from connecting to the first bytes of the protocol, including the TLS handshake, and from
 *            there to the end of the first HTTP/1.1 request
 * @param idleMillis time from the end of one HTTP/1.1 request to the end of the next
 * @param pingMillis minimum interval of a gRPC client's keepalive pings; 0: gRPC's default, five minutes and only
 *            during calls
 * @param silenceMillis idle time after which the server sends a keepalive ping to a gRPC client; 0: never
 * @param silenceTimeoutMillis timeout for the response to that ping; 0: no pings
 */
public record ClientLimits(int maxConnections, int maxCalls, int maxResets, long greetingMillis, long idleMillis,
        long pingMillis, long silenceMillis, long silenceTimeoutMillis) {
    /** The period over which stream resets are counted. */
    public static final int RESET_WINDOW_SECONDS = 30;

    /** Minimum keepalive interval, as in grpc-go. */
    private static final long SHORTEST_SILENCE_MILLIS = 1_000;

    /**
     * Returns the default limits, with etcd's keepalive settings. API servers need only a few connections; the limits
     * are there to stop abuse.
     */
    public static ClientLimits standard() {
        return new ClientLimits(20_000, 10_000, 20_000, 10_000, 90_000, 5_000, 7_200_000, 20_000);
    }

    /** Returns a copy with another limit on concurrent streams. */
    public ClientLimits withCalls(int calls) {
        return new ClientLimits(maxConnections, calls, maxResets, greetingMillis, idleMillis, pingMillis, silenceMillis,
                silenceTimeoutMillis);
    }

    /** Returns a copy with other keepalive settings. An interval below one second is raised to one second. */
    public ClientLimits withKeepAlive(long pings, long silence, long silenceTimeout) {
        return new ClientLimits(maxConnections, maxCalls, maxResets, greetingMillis, idleMillis, pings,
                silence == 0 ? 0 : Math.max(silence, SHORTEST_SILENCE_MILLIS), silenceTimeout);
    }

    /** Whether the server sends keepalive pings to idle clients. */
    public boolean asksSilent() {
        return silenceMillis > 0 && silenceTimeoutMillis > 0;
    }
}
