package io.myriad.cli.bench;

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

/** The API server that is loaded. */
final class Target implements AutoCloseable {
    private static final String USER_AGENT = "myriad-bench";
    /** Servers accept a hundred on a connection. */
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

    /** The server of a kubeconfig's current context. Nothing is sent to it before the user has agreed. */
    static Target of(List<Path> kubeconfig, Consent consent, RandomGenerator random) throws IOException {
        ClientOptions options = UserKubeconfig.read(kubeconfig, USER_AGENT);
        consent.require(options.servers().getFirst(), options.proxy() != null);
        return new Target(kubeconfig, options, random);
    }

    URI server() {
        return options.servers().getFirst();
    }

    List<Path> kubeconfig() {
        return kubeconfig;
    }

    /** A client for what is not measured. */
    ApiClient client() {
        return client;
    }

    /** A client with connections of its own, over which its requests are spread. Watches that they have no room for get more. */
    ApiClient connect(int connections) {
        return connect(connections, connections * STREAMS_PER_CONNECTION);
    }

    /** @param atOnce how many requests it sends at once, and how many watches it opens at once */
    ApiClient connect(int connections, int atOnce) {
        return ApiClient.create(options
                .withConnections(connections).withRequestsMax(atOnce)
                .withStreamsPerConnection(STREAMS_PER_CONNECTION),
                new CompositeMeterRegistry());
    }

    /** A client with one connection that does not retry, so that each measurement is of one request. */
    ApiClient connectWithoutRetries(Duration timeout) {
        return ApiClient.create(
                options.withConnections(1).withRetriesMax(0).withRequestTimeoutMillis(timeout.toMillis()),
                new CompositeMeterRegistry());
    }

    /** A new place for objects. */
    Workspace workspace() throws InterruptedException {
        return Workspace.create(client, random);
    }

    /** What the server's process has used so far; empty if it does not say so. */
    Optional<ServerUsage> usage() {
        try {
            return ServerUsage.parse(new String(
                    client.send(ApiRequest.of("GET", "/metrics").withAccept("text/plain")).body(),
                    StandardCharsets.UTF_8));
        } catch (StatusException refused) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
