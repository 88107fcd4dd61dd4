package io.myriad.hollow;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.hollow.ApiSender.Answer;
import io.myriad.hollow.api.EventType;
import io.myriad.hollow.api.NodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.Shard;
import io.myriad.hollow.node.NodeStateReader;
import io.myriad.model.simulation.SimulatedNodes;
import io.myriad.process.LogMarkers;

import static io.myriad.hollow.NodeClients.NO_NODE;

/**
 * Sends the requests for Nodes and Leases, with a concurrency limit for each kind, so that registrations and events
 * never delay lease renewals. Thread-safe.
 */
final class ApiNodeWriter implements NodeApi {
    private static final Logger log = LoggerFactory.getLogger(ApiNodeWriter.class);

    /**
     * Maximum number of in-flight registrations and node status updates. After an outage, all nodes must report at
     * once.
     */
    private static final int NODE_CALLS_MAX = 128;
    /** Maximum number of in-flight lease writes: 10,000 nodes renew on time while a write takes up to a second. */
    static final int LEASE_CALLS_MAX = 1_024;
    /**
     * Maximum number of in-flight node events. Startup produces one per node: other requests matter more, but with
     * fewer in flight each would need a log entry of its own.
     */
    private static final int NODE_EVENT_CALLS_MAX = 32;
    /** The memory for queued node events: about 250,000. Further ones are dropped. */
    private static final int NODE_EVENT_QUEUE_BYTES = 32 << 20;
    /** The total limit on in-flight requests, except for Leases. */
    static final int CALLS_MAX = NODE_CALLS_MAX + NODE_EVENT_CALLS_MAX;
    private static final long LEASE_TIMEOUT_MILLIS = 10_000;
    private static final byte[] NO_LEASE = {};

    private final NodeClients clients;
    private final ApiSender sender;
    private final KubeletEvents events;
    private final NodeStateReader reader = new NodeStateReader();
    private final Predicate<String> heldByStages;
    private final CallGate nodeCalls;
    private final CallGate leaseCalls;
    private final CallGate nodeEventCalls;

    /** @param heldByStages tests whether stages control the conditions of the named Node */
    ApiNodeWriter(NodeClients clients, ApiSender sender, KubeletEvents events, Predicate<String> heldByStages) {
        this.clients = clients;
        this.sender = sender;
        this.events = events;
        this.heldByStages = heldByStages;
        this.nodeCalls = sender.gate("node", NODE_CALLS_MAX, Integer.MAX_VALUE);
        this.leaseCalls = sender.gate("lease", LEASE_CALLS_MAX, Integer.MAX_VALUE);
        this.nodeEventCalls = sender.gate("node-event", NODE_EVENT_CALLS_MAX, NODE_EVENT_QUEUE_BYTES);
    }

    @Override
    public boolean hasNodeStages(String name) {
        return heldByStages.test(name);
    }

    @Override
    public void openNode(int node, String name) {
        clients.open(node, name);
    }

    @Override
    public void closeNode(int node) {
        clients.close(node);
    }

    // ---- nodes

    /** Also lists the Leases once, which replaces two requests for each node after a restart. */
    @Override
    public void watchNodes(Shard shard) {
        InformerFactory informers = clients.informers();
        Informer<NodeInput.NodeSeen> nodes = informers
                .informer(InformerSpec.of(Resources.NODES, object -> reader.seen(object.bytes(), shard)));
        nodes.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, NodeInput.NodeSeen now, boolean initial) {
                sender.tell(now);
            }

            @Override
            public void updated(ObjectKey key, NodeInput.NodeSeen before, NodeInput.NodeSeen now) {
                sender.tell(now);
            }

            @Override
            public void deleted(ObjectKey key, NodeInput.NodeSeen last) {
                sender.tell(new NodeInput.NodeGone(key.name()));
            }
        });
        Informer<byte[]> leases = informers.informer(InformerSpec
                .<byte[]>of(Resources.LEASES, object -> shard.owns(object.name()) ? message(object.bytes()) : null)
                .in(SimulatedNodes.LEASE_NAMESPACE));
        informers.start();
        CompletableFuture.allOf(nodes.synced(), leases.synced()).thenRunAsync(() -> {
            informers.stop(leases);
            Map<String, byte[]> known = new HashMap<>();
            leases.keys().forEach(key -> known.put(key.name(), Objects.requireNonNullElse(leases.get(key), NO_LEASE)));
            sender.tell(new NodeInput.NodesListed(known));
        }, Thread::startVirtualThread);
    }

    private static ApiPath node(String name) {
        return ApiPath.of(Resources.NODES).named(name);
    }

    @Override
    public void createNode(String name, ObjectNode manifest) {
        register(name, ApiSender.json("POST", ApiPath.of(Resources.NODES), manifest));
    }

    @Override
    public void markNode(String name, ObjectNode patch) {
        register(name, ApiSender.patch(node(name), patch));
    }

    private void register(String name, ApiRequest request) {
        sender.send(NO_NODE, nodeCalls, request.withoutResponseBody(),
                answer -> new NodeInput.Registered(name, logged(answer, "register", name)));
    }

    @Override
    public void patchNode(int node, String name, ObjectNode patch) {
        sender.send(node, nodeCalls, ApiSender.patch(node(name), patch).withAccept(ApiRequest.PROTOBUF),
                answer -> new NodeInput.NodePatched(node, answer.code(), version(answer)));
    }

    @Override
    public void patchStatus(int node, String name, ObjectNode patch) {
        sender.send(node, nodeCalls, ApiSender.patch(node(name).sub("status"), patch).withAccept(ApiRequest.PROTOBUF),
                answer -> new NodeInput.StatusWritten(node, logged(answer, "update the status of", name),
                        version(answer)));
    }

    /** Returns the status code of an answer, and logs it if a retry is unlikely to succeed. */
    private static int logged(Answer answer, String action, String name) {
        if (answer.code() == 400 || answer.code() == 403 || answer.code() == 422) {
            log.warn(LogMarkers.MAY_FLOOD, "Failed to {} node {}: {}", action, name, answer.problem());
        }
        return answer.code();
    }

    // ---- leases

    private static ApiPath leases() {
        return ApiPath.of(Resources.LEASES).in(SimulatedNodes.LEASE_NAMESPACE);
    }

    @Override
    public void createLease(int node, byte[] lease) {
        sendLease(node, ApiSender.json("POST", leases(), lease));
    }

    @Override
    public void renewLease(int node, String name, byte[] lease) {
        sendLease(node, ApiRequest.of("PUT", leases().named(name).text()).withBody(ApiRequest.PROTOBUF,
                Envelope.wrap("coordination.k8s.io/v1", "Lease", lease)));
    }

    @Override
    public void readLease(int node, String name) {
        sendLease(node, ApiRequest.of("GET", leases().named(name).text()));
    }

    @Override
    public void checkLease(String name) {
        sender.send(NO_NODE, nodeEventCalls,
                ApiRequest.of("GET", leases().named(name).text()).withAccept(ApiRequest.PROTOBUF),
                answer -> new NodeInput.LeaseChecked(name, answer.code(), message(answer)));
    }

    private void sendLease(int node, ApiRequest request) {
        sender.send(node, leaseCalls, request.withAccept(ApiRequest.PROTOBUF).withTimeoutMillis(LEASE_TIMEOUT_MILLIS),
                answer -> {
                    if (clients.isKubemark()) {
                        explainRefusal(answer);
                    }
                    return new NodeInput.LeaseWritten(node, answer.code(), message(answer));
                });
    }

    /** Logs why a node's own identity is refused. The Lease is the first object that a kubelet requests. */
    private static void explainRefusal(Answer answer) {
        if (answer.code() == 401) {
            log.warn(LogMarkers.MAY_FLOOD, "Failed to authenticate as a node: the API server's --client-ca-file must "
                    + "contain the CA of --cluster-signing-cert-file");
        } else if (answer.code() == 403) {
            log.warn(LogMarkers.MAY_FLOOD,
                    "Failed to access a node's Lease: the API server's --authorization-mode must "
                            + "include Node: {}",
                    answer.problem());
        }
    }

    private static byte[] message(Answer answer) {
        ApiResponse response = answer.response();
        return response == null ? NO_LEASE : message(ObjectBytes.of(response.body()));
    }

    /** Returns a Lease's protobuf message without its envelope; empty if the server has sent JSON. */
    private static byte[] message(ObjectBytes lease) {
        return lease.isJson()
                ? NO_LEASE
                : Arrays.copyOfRange(lease.bytes(), lease.messageOffset(),
                        lease.messageOffset() + lease.messageLength());
    }

    /** Returns the resource version of a written object; 0 if the write failed. */
    private static long version(Answer answer) {
        ApiResponse response = answer.response();
        String version = response == null ? "" : ObjectBytes.of(response.body()).resourceVersion();
        return version.isEmpty() ? 0 : Long.parseLong(version);
    }

    // ---- events

    @Override
    public void nodeEvent(String node, String uid, EventType type, String reason, String message) {
        events.ofNode(nodeEventCalls, node, uid, type, reason, message, false);
    }

    @Override
    public void nodeEventOnce(String node, String uid, EventType type, String reason, String message) {
        events.ofNode(nodeEventCalls, node, uid, type, reason, message, true);
    }
}
