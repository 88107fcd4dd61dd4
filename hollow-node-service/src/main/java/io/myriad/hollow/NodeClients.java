package io.myriad.hollow;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.component.ComponentCertificates;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.kubeconfig.KubeConfig;
import io.myriad.hollow.pool.PoolSync;

/**
 * The API clients of the simulated nodes. Nodes either share a few connections or have one each, like real kubelets.
 * Shared connections are separate for requests and watches, so that thousands of watches cannot crowd out lease
 * renewals. Thread-safe.
 */
final class NodeClients implements AutoCloseable {
    private static final String USER_AGENT = "kubelet/myriad";
    private static final int REQUEST_CONNECTIONS = 4;

    private record Own(ApiClient client, InformerFactory informers) {}

    private final URI server;
    private final ClientOptions options;
    private final MeterRegistry silent = new CompositeMeterRegistry();
    private final ApiClient client;
    private final ApiClient watchClient;
    private final InformerFactory informers;
    private final boolean separate;
    private final Map<Integer, Own> own = new ConcurrentHashMap<>();

    NodeClients(HollowNodeOptions told, MeterRegistry registry) throws IOException {
        KubeConfig config = told.api().config();
        ComponentCertificates.register(config, told.serving(), registry);
        this.server = config.server();
        this.options = config.options(told.api().servers(), USER_AGENT);
        this.separate = told.separateConnections();
        // The sum of all per-kind limits, so that no kind of request waits for another.
        this.client = ApiClient.create(options.withConnections(REQUEST_CONNECTIONS)
                .withRequestsMax(ApiNodeWriter.CALLS_MAX + ApiPodWriter.CALLS_MAX + PoolSync.CALLS_MAX), registry);
        // Disable metrics for the watch client: series for thousands of watches would swamp all others.
        silent.config().meterFilter(MeterFilter.deny());
        this.watchClient = ApiClient.create(options.withConnections(1), silent);
        this.informers = new InformerFactory(watchClient, silent);
    }

    /** Returns the API server that the kubeconfig names. */
    URI server() {
        return server;
    }

    /** Returns the client for requests that are not specific to one node. */
    ApiClient client() {
        return client;
    }

    /** Returns the informer factory for watches that cover all nodes. */
    InformerFactory informers() {
        return informers;
    }

    /** Gives a node a connection of its own, if nodes have one each. */
    void open(int node) {
        if (separate) {
            ApiClient made = ApiClient.create(options.withConnections(1), silent);
            own.put(node, new Own(made, new InformerFactory(made, silent)));
        }
    }

    /** Closes a node's own connection, if it has one. Does not block. */
    void close(int node) {
        Own one = own.remove(node);
        if (one != null) {
            Thread.startVirtualThread(() -> {
                one.informers.close();
                one.client.close();
            });
        }
    }

    /** Returns the client for a node's requests. */
    ApiClient client(int node) {
        Own one = separate ? own.get(node) : null;
        return one == null ? client : one.client;
    }

    /** Returns the informer factory for a node's watches. */
    InformerFactory informers(int node) {
        Own one = separate ? own.get(node) : null;
        return one == null ? informers : one.informers;
    }

    /** Stops the watches. Requests can still be sent. */
    void closeInformers() {
        informers.close();
        own.values().forEach(one -> one.informers.close());
    }

    @Override
    public void close() {
        own.values().forEach(one -> one.client.close());
        watchClient.close();
        client.close();
    }
}
