package io.myriad.control.client;

import java.net.URI;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The options of an API client.
 *
 * @param servers at least one API server of the cluster; any of them can serve any request
 * @param credentials the client's identity and trusted CAs
 * @param userAgent the User-Agent, which also determines the field manager of writes: {@code kube-scheduler/myriad}
 * @param connections the number of connections per server over which requests are spread; more are opened when these
 *         are full
 * @param requestsMax the maximum number of in-flight requests, and separately of watches being established; see
 *         {@link ConcurrencyLimit}
 * @param streamsPerConnection the maximum number of concurrent requests and watches per connection; servers reject more
 *         than they announce, which is 100 for kube-apiserver
 * @param requestTimeoutMillis the timeout from sending a request until its complete response, including retries; does
 *         not apply to watches
 * @param retriesMax the maximum number of retries per request
 * @param proxy an {@code http} or {@code socks5} proxy that tunnels all connections, or null to connect directly
 */
public record ClientOptions(List<URI> servers, Credentials credentials, String userAgent, int connections,
        int requestsMax, int streamsPerConnection, long requestTimeoutMillis, int retriesMax,
        @Nullable URI proxy) {
    /** Below what API Priority and Fairness queues for one client: 50 requests in each of 6 queues. */
    private static final int REQUESTS_MAX = 200;

    public ClientOptions {
        servers = List.copyOf(servers);
        if (servers.isEmpty() || connections < 1 || requestsMax < 1 || streamsPerConnection < 1) {
            throw new IllegalArgumentException("client needs servers, connections, requests and streams");
        }
    }

    /** Returns the default options for the given servers, or for the kubeconfig's server if the list is empty. */
    public static ClientOptions of(KubeConfig config, List<URI> servers, String userAgent) {
        return of(servers.isEmpty() ? List.of(config.server()) : servers, config.credentials(), userAgent);
    }

    /** Returns the default options for the given servers and credentials. */
    public static ClientOptions of(List<URI> servers, Credentials credentials, String userAgent) {
        return new ClientOptions(servers, credentials, userAgent, 2, REQUESTS_MAX, 90, 30_000, 5, null);
    }

    public ClientOptions withUserAgent(String newUserAgent) {
        return new ClientOptions(servers, credentials, newUserAgent, connections, requestsMax,
                streamsPerConnection, requestTimeoutMillis, retriesMax, proxy);
    }

    public ClientOptions withConnections(int newConnections) {
        return new ClientOptions(servers, credentials, userAgent, newConnections, requestsMax,
                streamsPerConnection, requestTimeoutMillis, retriesMax, proxy);
    }

    public ClientOptions withRequestsMax(int newRequestsMax) {
        return new ClientOptions(servers, credentials, userAgent, connections, newRequestsMax,
                streamsPerConnection, requestTimeoutMillis, retriesMax, proxy);
    }

    public ClientOptions withStreamsPerConnection(int newStreamsPerConnection) {
        return new ClientOptions(servers, credentials, userAgent, connections, requestsMax,
                newStreamsPerConnection, requestTimeoutMillis, retriesMax, proxy);
    }

    public ClientOptions withRequestTimeoutMillis(long newRequestTimeoutMillis) {
        return new ClientOptions(servers, credentials, userAgent, connections, requestsMax, streamsPerConnection,
                newRequestTimeoutMillis, retriesMax, proxy);
    }

    public ClientOptions withRetriesMax(int newRetriesMax) {
        return new ClientOptions(servers, credentials, userAgent, connections, requestsMax, streamsPerConnection,
                requestTimeoutMillis, newRetriesMax, proxy);
    }

    public ClientOptions withProxy(@Nullable URI newProxy) {
        return new ClientOptions(servers, credentials, userAgent, connections, requestsMax, streamsPerConnection,
                requestTimeoutMillis, retriesMax, newProxy);
    }
}
