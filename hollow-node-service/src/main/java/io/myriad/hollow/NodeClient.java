package io.myriad.hollow;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.certificates.CredentialChain;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.informer.InformerFactory;
import io.myriad.process.LogMarkers;

/** The connection and the informers of one node, or of all nodes that share them. Thread-safe. */
final class NodeClient implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeClient.class);

    private final ApiClient client;
    private final InformerFactory informers;
    /** The client certificate of a node with its own identity; completes with null for the simulator's identity. */
    private final CompletableFuture<?> certificate;

    /** Creates a client with the simulator's identity. */
    NodeClient(ApiClient client, InformerFactory informers) {
        this(client, informers, CompletableFuture.completedFuture(null));
    }

    private NodeClient(ApiClient client, InformerFactory informers, CompletableFuture<?> certificate) {
        this.client = client;
        this.informers = informers;
        this.certificate = certificate;
    }

    /** Creates a client that authenticates only with the given certificate, and retries watches as a kubelet does. */
    static NodeClient ofKubelet(ClientOptions options, CompletableFuture<CredentialChain> certificate,
            InformerFactory shared, MeterRegistry registry) {
        ApiClient client = ApiClient.create(
                options.withCredentials(new Credentials(certificate::join, options.credentials().trust(), () -> null)),
                registry);
        return new NodeClient(client, shared.sibling(client), certificate);
    }

    /** Sends a request as soon as the client has its certificate. Does not block. */
    <T> CompletableFuture<T> call(Function<ApiClient, CompletableFuture<T>> request) {
        return certificate.state() == CompletableFuture.State.SUCCESS
                ? request.apply(client)
                : certificate.whenComplete((issued, error) -> {
                    if (error != null) {
                        log.error(LogMarkers.MAY_FLOOD, "A node has no client certificate", error);
                    }
                }).thenCompose(issued -> request.apply(client));
    }

    InformerFactory informers() {
        return informers;
    }

    @Override
    public void close() {
        informers.close();
        client.close();
    }
}
