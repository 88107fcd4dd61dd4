package io.myriad.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.http.Route;
import io.myriad.local.kubeconfig.UserKubeconfig;

/** The API server under test. */
public final class Target implements AutoCloseable {
    private static final String USER_AGENT = "myriad-bench";
    /** Below the 100 streams per connection that servers accept. */
    private static final int STREAMS_PER_CONNECTION = 90;

    private final List<Path> kubeconfig;
    private final ClientOptions options;
    private final RandomGenerator random;
    private final ApiClient client;

    private Target(List<Path> kubeconfig, ClientOptions options, RandomGenerator random) {
        this.kubeconfig = kubeconfig;
        this.options = options;
        this.random = random;
        this.client = connect(1);
    }

    /** Returns the server of a kubeconfig's current context. No request is sent before the user has confirmed. */
    public static Target of(List<Path> kubeconfig, Consent consent, RandomGenerator random) throws IOException {
        ClientOptions options = UserKubeconfig.read(kubeconfig, "", USER_AGENT);
        consent.require(options.servers().getFirst(), options.route().proxy() != null);
        // With compression, the loads would mostly measure gzip.
        return new Target(kubeconfig, options.withRoute(options.route().withoutCompression()), random);
    }

    /** Returns the same cluster for clients that know these addresses of its API servers. */
    public Target at(List<URI> servers, Consent consent) throws IOException {
        for (URI other : servers) {
            if (!other.equals(server())) {
                consent.require(other, options.route().proxy() != null);
            }
        }
        return new Target(kubeconfig,
                ClientOptions.of(servers, options.credentials(), USER_AGENT).withRoute(options.route()), random);
    }

    /** Returns the same cluster for the user of a bearer token. */
    public Target as(String token) {
        return new Target(kubeconfig,
                options.withCredentials(new Credentials(() -> null, options.credentials().trust(), () -> token)),
                random);
    }

    /** Returns the same cluster and user for clients that accept gzip, or that do not. */
    public Target withCompression(boolean compression) {
        Route route = options.route();
        return new Target(kubeconfig, options.withRoute(Route.remote(route.proxy(), route.serverName(), compression)),
                random);
    }

    public URI server() {
        return options.servers().getFirst();
    }

    List<Path> kubeconfig() {
        return kubeconfig;
    }

    /** Returns the client for unmeasured requests. */
    public ApiClient client() {
        return client;
    }

    /** Creates a client that spreads its requests over its own connections. It opens more if its watches need them. */
    public ApiClient connect(int connections) {
        return connect(connections, connections * STREAMS_PER_CONNECTION);
    }

    /** @param atOnce the maximum number of concurrent requests, and of watches being established */
    public ApiClient connect(int connections, int atOnce) {
        return ApiClient.create(options
                .withConnections(connections).withRequestsMax(atOnce)
                .withStreamsPerConnection(STREAMS_PER_CONNECTION),
                new CompositeMeterRegistry());
    }

    /** Creates a client with one connection and no retries, so that each measurement covers one request. */
    public ApiClient connectWithoutRetries(Duration timeout) {
        return ApiClient.create(
                options.withConnections(1).withRetriesMax(0).withRequestTimeoutMillis(timeout.toMillis()),
                new CompositeMeterRegistry());
    }

    /** Creates a namespace for a load's objects. */
    public Workspace workspace() throws InterruptedException {
        return Workspace.create(client, random);
    }

    /** Returns the server's resource usage so far; empty if its metrics are unavailable. */
    public Optional<ServerUsage> usage() {
        try {
            return ServerUsage.parse(new String(
                    client.send(ApiRequest.of("GET", "/metrics").withAccept("text/plain")).body(),
                    StandardCharsets.UTF_8));
        } catch (StatusException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
