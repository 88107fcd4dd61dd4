package io.myriad.control.client;

import java.net.URI;
import java.util.List;

import io.myriad.control.http.Route;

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
 * @param route how the servers are reached
 */
public record ClientOptions(List<URI> servers, Credentials credentials, String userAgent, int connections,
        int requestsMax, int streamsPerConnection, long requestTimeoutMillis, int retriesMax,
        Route route) {
    /** Below what API Priority and Fairness queues for one client: 50 requests in each of 6 queues. */
    private static final int REQUESTS_MAX = 200;

    public ClientOptions {
        servers = List.copyOf(servers);
        if (servers.isEmpty() || connections < 1 || requestsMax < 1 || streamsPerConnection < 1) {
            throw new IllegalArgumentException("client needs servers, connections, requests and streams");
        }
    }

    /** Returns the default options for the given servers and credentials. */
    public static ClientOptions of(List<URI> servers, Credentials credentials, String userAgent) {
        return new ClientOptions(servers, credentials, userAgent, 2, REQUESTS_MAX, 90, 30_000, 5, Route.DIRECT);
    }

    public ClientOptions withCredentials(Credentials newCredentials) {
        return new ClientOptions(servers, newCredentials, userAgent, connections, requestsMax, streamsPerConnection,
                requestTimeoutMillis, retriesMax, route);
    }

    public ClientOptions withUserAgent(String newUserAgent) {
        return new ClientOptions(servers, credentials, newUserAgent, connections, requestsMax,
                streamsPerConnection, requestTimeoutMillis, retriesMax, route);
    }

    public ClientOptions withConnections(int newConnections) {
        return new ClientOptions(servers, credentials, userAgent, newConnections, requestsMax,
                streamsPerConnection, requestTimeoutMillis, retriesMax, route);
    }

    public ClientOptions withRequestsMax(int newRequestsMax) {
        return new ClientOptions(servers, credentials, userAgent, connections, newRequestsMax,
                streamsPerConnection, requestTimeoutMillis, retriesMax, route);
    }

    public ClientOptions withStreamsPerConnection(int newStreamsPerConnection) {
        return new ClientOptions(servers, credentials, userAgent, connections, requestsMax,
                newStreamsPerConnection, requestTimeoutMillis, retriesMax, route);
    }

    public ClientOptions withRequestTimeoutMillis(long newRequestTimeoutMillis) {
        return new ClientOptions(servers, credentials, userAgent, connections, requestsMax, streamsPerConnection,
                newRequestTimeoutMillis, retriesMax, route);
    }

    public ClientOptions withRetriesMax(int newRetriesMax) {
        return new ClientOptions(servers, credentials, userAgent, connections, requestsMax, streamsPerConnection,
                requestTimeoutMillis, newRetriesMax, route);
    }

    public ClientOptions withRoute(Route newRoute) {
        return new ClientOptions(servers, credentials, userAgent, connections, requestsMax, streamsPerConnection,
                requestTimeoutMillis, retriesMax, newRoute);
    }
}
