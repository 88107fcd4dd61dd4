package io.myriad.hollow;

import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import org.jspecify.annotations.Nullable;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.control.component.ComponentCertificates;
import io.myriad.control.http.HandshakeLimit;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.kubeconfig.KubeConfig;
import io.myriad.hollow.pool.PoolSync;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * The API clients of the simulated nodes. Nodes share a few connections, or have one each; in Kubemark mode they also
 * have their own identity. Shared connections are separate for Leases, other requests and watches, so that
 * lease renewals wait behind nothing else. Thread-safe.
 */
final class NodeClients implements AutoCloseable {
    /** Stands for a kubelet's index in requests that no kubelet sends. */
    static final int NO_NODE = -1;
    private static final String USER_AGENT = "kubelet/myriad";
    private static final String LEASES = ApiPath.of(Resources.LEASES).in(SimulatedNodes.LEASE_NAMESPACE).text();
    private static final int REQUEST_CONNECTIONS = 4;
    /** Unless the server allows fewer. The events of a connection's watches share TLS records and system calls. */
    private static final int WATCHES_PER_CONNECTION = 1_000;
    /** These share a new connection before its server has announced a limit of streams, which is 100 for kube-apiserver. */
    private static final int OPENING_WATCHES_MAX = 90;
    /** Maximum number of connections that are being established in Kubemark mode. */
    private static final int HANDSHAKES_MAX = 256;
    /** Nodes with their own connections share no retries, so they back off as far as kubelets do. */
    private static final Duration OWN_BACKOFF_MAX = Duration.ofSeconds(30);

    /** A node's own client, and its own concurrency limits in place of the shared ones. */
    private record Own(String name, NodeClient client, Map<CallGate, CallGate> gates) {}

    private final URI server;
    private final ClientOptions options;
    private final ClientOptions kubeletOptions;
    private final MeterRegistry silent = new CompositeMeterRegistry();
    private final ApiClient client;
    private final ApiClient leaseClient;
    private final ApiClient watchClient;
    private final NodeClient shared;
    private final boolean separate;
    /** Null unless in Kubemark mode. */
    private final @Nullable NodeCertificates certificates;
    private final Map<Integer, Own> own = new ConcurrentHashMap<>();
    private final Map<String, Integer> indexes = new ConcurrentHashMap<>();

    NodeClients(HollowNodeOptions told, MeterRegistry registry) throws IOException {
        KubeConfig config = told.api().config();
        KubemarkOptions kubemark = told.kubemark();
        this.certificates = kubemark == null ? null : new NodeCertificates(kubemark, Clock.systemUTC());
        ComponentCertificates.register(config, told.serving(), registry);
        this.server = config.server();
        this.options = config.options(told.api().servers(), USER_AGENT);
        // A node with many watches opens a second connection only at the server's limit of streams.
        this.kubeletOptions = options.withConnections(1).withStreamsPerConnection(Integer.MAX_VALUE)
                .withRoute(options.route().ofKubelet(new HandshakeLimit(HANDSHAKES_MAX)));
        this.separate = told.separateConnections();
        // The sum of all per-kind limits, so that no kind of request waits for another.
        this.client = ApiClient.create(
                options.withConnections(REQUEST_CONNECTIONS).withRoute(options.route().ofComponent())
                        .withRequestsMax(ApiNodeWriter.CALLS_MAX + ApiPodWriter.CALLS_MAX + PoolSync.CALLS_MAX),
                registry);
        this.leaseClient = ApiClient.create(
                options.withUserAgent(USER_AGENT + "/heartbeat").withConnections(1)
                        .withRoute(options.route().ofHeartbeats()).withRequestsMax(ApiNodeWriter.LEASE_CALLS_MAX),
                registry);
        // Disable metrics for the watch client: series for thousands of watches would swamp all others.
        silent.config().meterFilter(MeterFilter.deny());
        this.watchClient = ApiClient.create(options.withConnections(1).withStreamsPerConnection(WATCHES_PER_CONNECTION)
                .withRequestsMax(OPENING_WATCHES_MAX).withRoute(options.route().monitored()),
                silent);
        this.shared = new NodeClient(client, new InformerFactory(watchClient, silent));
    }

    /** Returns the API server that the kubeconfig names. */
    URI server() {
        return server;
    }

    boolean isKubemark() { return certificates != null; }

    /** Returns the client for requests that are not specific to one node. */
    ApiClient client() {
        return client;
    }

    /** Returns the informer factory for watches that cover all nodes. */
    InformerFactory informers() {
        return shared.informers();
    }

    /** Gives a node a connection of its own, if nodes have one each. */
    void open(int node, String name) {
        NodeClient made;
        if (certificates != null) {
            made = NodeClient.ofKubelet(kubeletOptions, certificates.issue(name), shared.informers(), silent);
            indexes.put(name, node);
        } else if (separate) {
            ApiClient connection = ApiClient.create(options.withConnections(1), silent);
            made = new NodeClient(connection, new InformerFactory(connection, silent, OWN_BACKOFF_MAX));
        } else {
            return;
        }
        own.put(node, new Own(name, made, new ConcurrentHashMap<>(2)));
    }

    /** Closes a node's own connection, if it has one. Does not block. */
    void close(int node) {
        Own one = own.remove(node);
        if (one != null) {
            indexes.remove(one.name, node);
            Thread.startVirtualThread(one.client::close);
        }
    }

    /** Returns the index of the named node's kubelet if it has its own identity, otherwise {@link #NO_NODE}. */
    int withIdentity(String name) {
        return indexes.getOrDefault(name, NO_NODE);
    }

    /** Sends a node's request. In Kubemark mode it fails if the kubelet has ended, and never uses another identity. */
    <T> CompletableFuture<T> call(int node, Function<ApiClient, CompletableFuture<T>> request) {
        Own one = own(node);
        if (one == null && isKubemark() && node != NO_NODE) {
            return CompletableFuture.failedFuture(new TransportException("the kubelet has ended", false, null));
        }
        return (one == null ? shared : one.client).call(request);
    }

    /** Like {@link #call}, for a request that is ready to be sent. */
    CompletableFuture<ApiResponse> send(int node, ApiRequest request) {
        return request.path().startsWith(LEASES) && !isKubemark() && !separate
                ? leaseClient.sendAsync(request)
                : call(node, connection -> connection.sendAsync(request));
    }

    /**
     * Returns the concurrency limit for a kind of a node's requests. A kubelet with its own identity sends them one at a
     * time, whatever the other nodes do.
     *
     * @param gate the limit that the other nodes share
     * @param waitingMax the capacity of the node's queue
     */
    CallGate gate(int node, CallGate gate, int waitingMax) {
        Own one = isKubemark() ? own(node) : null;
        return one == null ? gate : one.gates.computeIfAbsent(gate, any -> gate.sibling(1, waitingMax));
    }

    /** Returns the informer factory for a node's watches. */
    InformerFactory informers(int node) {
        Own one = own(node);
        return (one == null ? shared : one.client).informers();
    }

    private @Nullable Own own(int node) {
        return own.isEmpty() ? null : own.get(node);
    }

    /** Stops the watches. Requests can still be sent. */
    void closeInformers() {
        shared.informers().close();
        own.values().forEach(one -> one.client.informers().close());
    }

    @Override
    public void close() {
        if (certificates != null) {
            certificates.close();
        }
        own.values().forEach(one -> one.client.close());
        watchClient.close();
        leaseClient.close();
        client.close();
    }
}
