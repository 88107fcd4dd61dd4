package io.myriad.hollow;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.Envelope;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.hollow.ApiSender.Answer;
import io.myriad.hollow.core.EventType;
import io.myriad.hollow.core.NodeApi;
import io.myriad.hollow.core.NodeInput;
import io.myriad.hollow.core.NodeObjects;

/**
 * Sends the requests for Nodes and Leases, with a concurrency limit for each kind, so that registrations and events
 * never delay lease renewals. Thread-safe.
 */
final class ApiNodeWriter implements NodeApi {
    private static final String LEASE_NAMESPACE = "kube-node-lease";
    private static final byte[] VERSION_KEY = "\"resourceVersion\":\"".getBytes(StandardCharsets.US_ASCII);
    /**
     * Maximum number of in-flight registrations and node status updates. After an outage, all nodes must report at
     * once.
     */
    private static final int NODE_CALLS_MAX = 128;
    /** Maximum number of in-flight lease writes. */
    private static final int LEASE_CALLS_MAX = 256;
    /**
     * Maximum number of in-flight node events. It is low because startup produces one per node, and other requests
     * matter more.
     */
    private static final int NODE_EVENT_CALLS_MAX = 2;
    /** The total limit on in-flight requests. */
    static final int CALLS_MAX = NODE_CALLS_MAX + LEASE_CALLS_MAX + NODE_EVENT_CALLS_MAX;
    private static final long LEASE_TIMEOUT_MILLIS = 10_000;
    private static final byte[] NO_LEASE = {};

    private final NodeClients clients;
    private final ApiSender sender;
    private final ExistingNodes existing;
    private final BehaviorFile behavior;
    private final CallGate nodeCalls;
    private final CallGate leaseCalls;
    private final CallGate nodeEventCalls;

    ApiNodeWriter(NodeClients clients, ApiSender sender, BehaviorFile behavior) {
        this.clients = clients;
        this.sender = sender;
        this.existing = new ExistingNodes(clients.client(), ApiPath.of(Resources.NODES), leases());
        this.behavior = behavior;
        this.nodeCalls = sender.gate("node", NODE_CALLS_MAX, Integer.MAX_VALUE);
        this.leaseCalls = sender.gate("lease", LEASE_CALLS_MAX, Integer.MAX_VALUE);
        this.nodeEventCalls = sender.gate("node-event", NODE_EVENT_CALLS_MAX, Integer.MAX_VALUE);
    }

    /** Whether stages, rather than the simulated kubelets, drive objects of this kind. */
    private boolean hasStagesFor(String kind) {
        return !behavior.stages(kind).isEmpty();
    }

    // ---- nodes

    @Override
    public void register(int node, String name, ObjectNode body) {
        if (hasStagesFor("Node")) { // the first stage may require a node that is not ready
            body.withObject("status").remove("conditions");
        }
        existing.listed().thenRunAsync(() -> {
            ApiObject known = existing.takeNode(name);
            if (known == null) {
                create(node, name, body);
                return;
            }
            NodeInput registered = takeOver(node, name, body, known.content(), existing.takeLease(name));
            if (registered != null) {
                sender.tell(registered);
            }
        }, Thread::startVirtualThread).exceptionallyAsync(error -> {
            sender.tell(registered(node, new Answer(ApiSender.code(error), null), false, NO_LEASE));
            return null;
        }, Thread::startVirtualThread);
    }

    private void create(int node, String name, ObjectNode body) {
        sender.send(node, nodeCalls, ApiSender.json("POST", ApiPath.of(Resources.NODES), body), answer -> {
            if (answer.code() == 409) {
                readNode(node, name, body);
                return null;
            }
            return registered(node, answer, true, NO_LEASE);
        });
    }

    private void readNode(int node, String name, ObjectNode body) {
        sender.send(node, nodeCalls, ApiRequest.of("GET", ApiPath.of(Resources.NODES).named(name).text()),
                answer -> answer.response() == null
                        ? registered(node, answer, false, NO_LEASE)
                        : takeOver(node, name, body, answer.response().tree(), NO_LEASE));
    }

    /** Adopts an existing Node. Returns null if a patch must first add its missing label or taint. */
    private @Nullable NodeInput takeOver(int node, String name, ObjectNode body, ObjectNode known, byte[] lease) {
        ObjectNode missing = NodeObjects.missing(known, body);
        if (missing.isEmpty()) {
            return registered(node, 200, false, NodeObjects.isAsReported(known, body), known, lease);
        }
        sender.send(node, nodeCalls, ApiSender.patch(ApiPath.of(Resources.NODES).named(name), missing),
                patched -> registered(node, patched, false, lease));
        return null;
    }

    private static NodeInput registered(int node, Answer answer, boolean created, byte[] lease) {
        return answer.response() == null
                ? new NodeInput.Registered(node, answer.code(), created, false, "", "", NO_LEASE)
                : registered(node, answer.code(), created, created, answer.response().tree(), lease);
    }

    private static NodeInput registered(int node, int code, boolean created, boolean reported, ObjectNode tree,
            byte[] lease) {
        return new NodeInput.Registered(node, code, created, reported, tree.path("metadata").path("uid").asString(""),
                tree.path("spec").path("podCIDRs").valueStream().map(JsonNode::asString)
                        .collect(Collectors.joining(",")),
                lease);
    }

    /**
     * Watches all nodes with one informer. For each node it caches only the resource version at which its conditions
     * differ from the kubelet's, or 0.
     */
    @Override
    public void watchNodes(ToIntFunction<String> numbers) {
        if (hasStagesFor("Node")) {
            return;
        }
        Informer<Long> nodes = clients.informers().informer(InformerSpec.<Long>of(Resources.NODES, object -> {
            if (numbers.applyAsInt(object.name()) < 0) {
                return null;
            }
            return NodeObjects.hasReportedConditions(object.bytes()) ? 0L : version(object.resourceVersion());
        }));
        nodes.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, Long differedAt, boolean initial) {
                updated(key, differedAt, differedAt);
            }

            @Override
            public void updated(ObjectKey key, Long before, Long differedAt) {
                if (differedAt != 0) {
                    sender.tell(new NodeInput.StatusDiffers(numbers.applyAsInt(key.name()), differedAt));
                }
            }
        });
        clients.informers().start();
    }

    @Override
    public void patchNode(int node, String name, ObjectNode patch) {
        if (hasStagesFor("Node")) {
            Thread.startVirtualThread(() -> sender.tell(new NodeInput.StatusWritten(node, 200, 0)));
            return;
        }
        sender.send(node, nodeCalls, ApiSender.patch(ApiPath.of(Resources.NODES).named(name).sub("status"), patch),
                answer -> new NodeInput.StatusWritten(node, answer.code(), version(resourceVersion(answer))));
    }

    // ---- leases

    private static ApiPath leases() {
        return ApiPath.of(Resources.LEASES).in(LEASE_NAMESPACE);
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

    private void sendLease(int node, ApiRequest request) {
        sender.send(node, leaseCalls, request.withAccept(ApiRequest.PROTOBUF).withTimeoutMillis(LEASE_TIMEOUT_MILLIS),
                answer -> new NodeInput.LeaseWritten(node, answer.code(), message(answer)));
    }

    private static byte[] message(Answer answer) {
        if (answer.response() == null) {
            return NO_LEASE;
        }
        byte[] body = answer.response().body();
        Envelope envelope = Envelope.parse(body);
        return Arrays.copyOfRange(body, envelope.offset(), envelope.offset() + envelope.length());
    }

    private static String resourceVersion(Answer answer) {
        return answer.response() == null ? "" : resourceVersion(answer.response().body());
    }

    private static long version(String resourceVersion) {
        return resourceVersion.isEmpty() ? 0 : Long.parseLong(resourceVersion);
    }

    /**
     * Scans JSON for the first resource version, which is the object's own. This avoids decoding the responses for
     * 10,000 nodes.
     */
    static String resourceVersion(byte[] json) {
        for (int i = 0; i + VERSION_KEY.length < json.length; i++) {
            int matched = 0;
            while (matched < VERSION_KEY.length && json[i + matched] == VERSION_KEY[matched]) {
                matched++;
            }
            if (matched == VERSION_KEY.length) {
                int end = i + matched;
                while (end < json.length && json[end] != '"') {
                    end++;
                }
                return new String(json, i + matched, end - i - matched, StandardCharsets.US_ASCII);
            }
        }
        return "";
    }

    @Override
    public void nodeEvent(String node, String uid, String reason, String message) {
        ObjectNode about = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Node")
                .put("name", node).put("uid", uid);
        sender.event(nodeEventCalls, node, "default", node, about, EventType.NORMAL, reason, message);
    }
}
