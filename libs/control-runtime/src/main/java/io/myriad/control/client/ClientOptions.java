package io.myriad.control.client;

import java.net.URI;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * How a client reaches the API.
 *
 * @param servers API servers of one cluster, at least one; any of them will do for any request
 * @param credentials who we are and whom we trust
 * @param userAgent the User-Agent, which is also the manager name of fields we write: {@code kube-scheduler/myriad}
 * @param connections connections opened at once per server; requests are spread over them, and over more when they are full
 * @param requestsMax requests under way at most, and as many watches that are being opened; see {@link ConcurrencyLimit}
 * @param streamsPerConnection requests and watches at a time on one connection; servers refuse more than they announce,
 *            kube-apiserver announces 100
 * @param requestTimeoutMillis from the sending of a request until the whole answer must be there, retries included; not
 *            for watches
 * @param retriesMax how often a request is sent again at most
 * @param proxy an {@code http} or {@code socks5} proxy that tunnels all connections, or null to connect directly
 */
public record ClientOptions(List<URI> servers, Credentials credentials, String userAgent, int connections,
        int requestsMax, int streamsPerConnection, long requestTimeoutMillis, int retriesMax,
        @Nullable URI proxy) {
    /** Less than API servers let wait of one client: 50 requests in each of 6 queues. */
    private static final int REQUESTS_MAX = 200;

    public ClientOptions {
        servers = List.copyOf(servers);
        if (servers.isEmpty() || connections < 1 || requestsMax < 1 || streamsPerConnection < 1) {
            throw new IllegalArgumentException("client needs servers, connections, requests and streams");
        }
    }

    /** The defaults with these servers, or with the kubeconfig's own when the list is empty. */
    public static ClientOptions of(KubeConfig config, List<URI> servers, String userAgent) {
        return of(servers.isEmpty() ? List.of(config.server()) : servers, config.credentials(), userAgent);
    }

    /** The defaults with these servers and credentials. */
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
