package io.myriad.hollow;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.codec.Envelope;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.hollow.core.CommandOutcomes;
import io.myriad.hollow.core.EventType;
import io.myriad.hollow.core.NodeApi;
import io.myriad.hollow.core.NodeInput;
import io.myriad.hollow.core.NodeLoop;
import io.myriad.hollow.core.NodeObjects;
import io.myriad.hollow.core.ObjectName;
import io.myriad.hollow.core.PodCommands;
import io.myriad.hollow.core.PodView;
import io.myriad.hollow.core.PodViewReader;
import io.myriad.hollow.program.ProgramExecutor;

/**
 * Sends the simulated kubelets' requests, with a concurrency limit for each kind, so that registrations and events
 * never delay lease renewals. Thread-safe.
 */
final class ApiNodeWriter implements NodeApi {
    private static final Logger log = LoggerFactory.getLogger(ApiNodeWriter.class);

    private static final GroupVersionResource TRUST_BUNDLES = new GroupVersionResource("certificates.k8s.io", "v1",
            "clustertrustbundles");
    private static final String LEASE_NAMESPACE = "kube-node-lease";
    private static final byte[] VERSION_KEY = "\"resourceVersion\":\"".getBytes(StandardCharsets.US_ASCII);
    /** The Accept header for responses that are not read. Protobuf needs no conversion on the server. */
    private static final String CHEAPEST = ApiRequest.PROTOBUF + "," + ApiRequest.JSON;
    /**
     * Maximum number of in-flight registrations and node status updates. After an outage, all nodes must report at
     * once.
     */
    private static final int NODE_CALLS_MAX = 128;
    /** Maximum number of in-flight lease writes. */
    private static final int LEASE_CALLS_MAX = 256;
    /** Maximum number of pod watches that are waiting for their initial list. */
    private static final int WATCH_CALLS_MAX = 64;
    /** Maximum number of in-flight reads of objects that pods reference. */
    private static final int OBJECT_CALLS_MAX = 16;
    /**
     * Maximum number of in-flight node events. It is low because startup produces one per node, and other requests
     * matter more.
     */
    private static final int NODE_EVENT_CALLS_MAX = 2;
    /** Maximum number of in-flight pod events. It is low so that events yield to pod writes on a busy server. */
    private static final int EVENT_CALLS_MAX = 4;
    /** The total limit on in-flight requests. */
    static final int CALLS_MAX = NODE_CALLS_MAX + LEASE_CALLS_MAX + NodeLoop.POD_CALLS_MAX + OBJECT_CALLS_MAX
            + NODE_EVENT_CALLS_MAX
            + EVENT_CALLS_MAX;
    /** Maximum number of queued events. Further ones are dropped, as by a kubelet at its limit. */
    private static final int EVENTS_WAITING_MAX = 50_000;
    /** Limits event messages, which may quote very long pod fields. */
    private static final int EVENT_MESSAGE_LENGTH_MAX = 4_096;
    private static final long LEASE_TIMEOUT_MILLIS = 10_000;
    private static final byte[] NO_LEASE = {};

    private final NodeClients clients;
    private final ExistingNodes existing;
    private final PodViewReader reader;
    private final BehaviorFile behavior;
    private final ProgramExecutor programs;
    private final InstantSource clock;
    private final CallGate nodeCalls = new CallGate(NODE_CALLS_MAX, Integer.MAX_VALUE);
    private final CallGate leaseCalls = new CallGate(LEASE_CALLS_MAX, Integer.MAX_VALUE);
    private final CallGate watchCalls = new CallGate(WATCH_CALLS_MAX, Integer.MAX_VALUE);
    private final CallGate objectCalls = new CallGate(OBJECT_CALLS_MAX, Integer.MAX_VALUE);
    private final CallGate nodeEventCalls = new CallGate(NODE_EVENT_CALLS_MAX, Integer.MAX_VALUE);
    private final CallGate eventCalls = new CallGate(EVENT_CALLS_MAX, EVENTS_WAITING_MAX);
    private final AtomicLong eventNumber;
    private Consumer<NodeInput> loop = input -> {};
    private BiConsumer<String, String> podListener = (namespace, name) -> {};

    ApiNodeWriter(NodeClients clients, BehaviorFile behavior, ProgramExecutor programs, InstantSource clock,
            MeterRegistry registry) {
        this.clients = clients;
        this.existing = new ExistingNodes(clients.client(), ApiPath.of(Resources.NODES), leases());
        this.behavior = behavior;
        this.programs = programs;
        this.reader = new PodViewReader(behavior.rules());
        this.clock = clock;
        this.eventNumber = new AtomicLong(clock.millis() * 1_000_000);
        gauges(registry, "node", nodeCalls);
        gauges(registry, "lease", leaseCalls);
        gauges(registry, "watch", watchCalls);
        gauges(registry, "object", objectCalls);
        gauges(registry, "node-event", nodeEventCalls);
        gauges(registry, "event", eventCalls);
        registry.more().counter("hollow_events_dropped", Tags.empty(), eventCalls, CallGate::dropped);
    }

    /** Sets an additional listener for pod changes, which gets namespace and name. Call it before the loop starts. */
    void podsSeenBy(BiConsumer<String, String> listener) {
        podListener = listener;
    }

    private static void gauges(MeterRegistry registry, String kind, CallGate gate) {
        registry.gauge("hollow_calls", Tags.of("kind", kind), gate, CallGate::calls);
        registry.gauge("hollow_calls_waiting", Tags.of("kind", kind), gate, CallGate::waiting);
    }

    /** Sets the receiver of responses. Call it before the loop starts. */
    void answerTo(Consumer<NodeInput> newLoop) {
        loop = newLoop;
    }

    /** The result of a request: its status code and, on success, the response. */
    private record Answer(int code, @Nullable ApiResponse response) {}

    /** Sends a request, converts its result to a message, and passes that to the loop unless it is null. */
    private void send(int node, CallGate gate, ApiRequest request, Function<Answer, @Nullable NodeInput> told) {
        gate.call(() -> send(node, request, told));
    }

    private CompletableFuture<ApiResponse> send(int node, ApiRequest request,
            Function<Answer, @Nullable NodeInput> told) {
        CompletableFuture<ApiResponse> sent;
        try {
            sent = clients.client(node).sendAsync(request);
        } catch (RuntimeException | Error e) {
            log.error("Failed to send a request", e);
            sent = CompletableFuture.failedFuture(e);
        }
        return sent.handle((response, error) -> {
            tell(told, new Answer(error == null ? response.code() : code(error), error == null ? response : null));
            return response;
        });
    }

    /** Passes a result to the loop. An unreadable response counts as no response, so that the kubelet retries. */
    private void tell(Function<Answer, @Nullable NodeInput> told, Answer answer) {
        NodeInput input;
        try {
            input = told.apply(answer);
        } catch (RuntimeException | Error e) {
            log.error("Failed to read an answer of the API server", e);
            input = told.apply(new Answer(0, null));
        }
        if (input != null) {
            loop.accept(input);
        }
    }

    private static int code(Throwable error) {
        Throwable cause = error;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof StatusException status ? status.status().code() : 0;
    }

    private static ApiRequest json(String method, ApiPath path, ObjectNode body) {
        return json(method, path, body.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static ApiRequest json(String method, ApiPath path, byte[] body) {
        return ApiRequest.of(method, path.text()).withBody(ApiRequest.JSON, body);
    }

    private static ApiRequest patch(ApiPath path, ObjectNode body) {
        return ApiRequest.of("PATCH", path.text()).withBody(PatchType.STRATEGIC.mediaType(),
                body.toString().getBytes(StandardCharsets.UTF_8));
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
                loop.accept(registered);
            }
        }, Thread::startVirtualThread).exceptionallyAsync(error -> {
            loop.accept(registered(node, new Answer(code(error), null), false, NO_LEASE));
            return null;
        }, Thread::startVirtualThread);
    }

    private void create(int node, String name, ObjectNode body) {
        send(node, nodeCalls, json("POST", ApiPath.of(Resources.NODES), body), answer -> {
            if (answer.code == 409) {
                readNode(node, name, body);
                return null;
            }
            return registered(node, answer, true, NO_LEASE);
        });
    }

    private void readNode(int node, String name, ObjectNode body) {
        send(node, nodeCalls, ApiRequest.of("GET", ApiPath.of(Resources.NODES).named(name).text()),
                answer -> answer.response == null
                        ? registered(node, answer, false, NO_LEASE)
                        : takeOver(node, name, body, answer.response.tree(), NO_LEASE));
    }

    /** Adopts an existing Node. Returns null if a patch must first add its missing label or taint. */
    private @Nullable NodeInput takeOver(int node, String name, ObjectNode body, ObjectNode known, byte[] lease) {
        ObjectNode missing = NodeObjects.missing(known, body);
        if (missing.isEmpty()) {
            return registered(node, 200, false, NodeObjects.isAsReported(known, body), known, lease);
        }
        send(node, nodeCalls, patch(ApiPath.of(Resources.NODES).named(name), missing),
                patched -> registered(node, patched, false, lease));
        return null;
    }

    private static NodeInput registered(int node, Answer answer, boolean created, byte[] lease) {
        return answer.response == null
                ? new NodeInput.Registered(node, answer.code, created, false, "", "", NO_LEASE)
                : registered(node, answer.code, created, created, answer.response.tree(), lease);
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
                    loop.accept(new NodeInput.StatusDiffers(numbers.applyAsInt(key.name()), differedAt));
                }
            }
        });
        clients.informers().start();
    }

    @Override
    public void patchNode(int node, String name, ObjectNode patch) {
        if (hasStagesFor("Node")) {
            Thread.startVirtualThread(() -> loop.accept(new NodeInput.StatusWritten(node, 200, 0)));
            return;
        }
        send(node, nodeCalls, patch(ApiPath.of(Resources.NODES).named(name).sub("status"), patch),
                answer -> new NodeInput.StatusWritten(node, answer.code, version(resourceVersion(answer))));
    }

    // ---- leases

    private static ApiPath leases() {
        return ApiPath.of(Resources.LEASES).in(LEASE_NAMESPACE);
    }

    @Override
    public void createLease(int node, byte[] lease) {
        sendLease(node, json("POST", leases(), lease));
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
        send(node, leaseCalls, request.withAccept(ApiRequest.PROTOBUF).withTimeoutMillis(LEASE_TIMEOUT_MILLIS),
                answer -> new NodeInput.LeaseWritten(node, answer.code, message(answer)));
    }

    private static byte[] message(Answer answer) {
        if (answer.response == null) {
            return NO_LEASE;
        }
        byte[] body = answer.response.body();
        Envelope envelope = Envelope.parse(body);
        return Arrays.copyOfRange(body, envelope.offset(), envelope.offset() + envelope.length());
    }

    private static String resourceVersion(Answer answer) {
        return answer.response == null ? "" : resourceVersion(answer.response.body());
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

    // ---- pods

    @Override
    public void watchPods(int node, String name) {
        if (!hasStagesFor("Pod")) {
            watchCalls.call(() -> startPodWatch(node, name));
        }
    }

    private CompletableFuture<Void> startPodWatch(int node, String name) {
        InformerFactory informers = clients.informers(node);
        Informer<PodView> pods = informers.informer(
                InformerSpec.<PodView>of(Resources.PODS, object -> reader.read(object.bytes()))
                        .select(Selection.fields("spec.nodeName=" + name)));
        pods.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, PodView now, boolean initial) {
                loop.accept(new NodeInput.PodSeen(node, null, now));
            }

            @Override
            public void updated(ObjectKey key, PodView before, PodView now) {
                loop.accept(new NodeInput.PodSeen(node, before, now));
                podListener.accept(key.namespace(), key.name());
            }

            @Override
            public void deleted(ObjectKey key, PodView last) {
                loop.accept(new NodeInput.PodSeen(node, last, null));
                podListener.accept(key.namespace(), key.name());
            }
        });
        informers.start();
        pods.synced().thenRunAsync(() -> loop.accept(new NodeInput.PodsListed(node)), Thread::startVirtualThread);
        return pods.synced();
    }

    private static ApiPath path(PodView pod) {
        return ApiPath.of(Resources.PODS).in(pod.namespace()).named(pod.name());
    }

    @Override
    public void patchPod(int node, PodView pod, ObjectNode patch) {
        send(node, patch(path(pod).sub("status"), patch).withAccept(CHEAPEST),
                answer -> new NodeInput.PodWritten(node, pod.uid(), answer.code));
    }

    @Override
    public void deletePod(int node, PodView pod) {
        clients.client(node)
                .deleteAsync(path(pod), DeleteOptions.ofUid(pod.uid()).withGracePeriodSeconds(0))
                .whenComplete((done, error) -> loop
                        .accept(new NodeInput.PodWritten(node, pod.uid(), error == null ? 200 : code(error))));
    }

    @Override
    public void readObject(int node, ObjectName object) {
        ApiPath path = switch (object.kind()) {
            case CONFIG_MAP -> ApiPath.of(Resources.CONFIG_MAPS).in(object.namespace());
            case SECRET -> ApiPath.of(Resources.SECRETS).in(object.namespace());
            case CLAIM -> ApiPath.of(Resources.PERSISTENT_VOLUME_CLAIMS).in(object.namespace());
            case TRUST_BUNDLE -> ApiPath.of(TRUST_BUNDLES);
        };
        send(node, objectCalls, ApiRequest.of("GET", path.named(object.name()).text()), answer -> NodeInput.ObjectRead
                .of(node, object, answer.code,
                        answer.response == null ? MissingNode.getInstance() : answer.response.tree()));
    }

    @Override
    public Future<?> runCommands(int node, String namespace, PodCommands commands) {
        CompletableFuture<CommandOutcomes> run = programs.submit(namespace, slot -> commands.run(slot::checkpoint));
        run.whenCompleteAsync((ends, error) -> {
            if (error == null) {
                loop.accept(new NodeInput.CommandsRun(node, commands.key(), ends, ""));
            } else if (!(error instanceof CancellationException)) {
                log.error("Failed to run the commands of a pod in namespace {}", namespace, error);
                loop.accept(new NodeInput.CommandsRun(node, commands.key(), null, error.toString()));
            }
        }, Thread::startVirtualThread); // never on the loop's thread, which could block on its own mailbox
        return run;
    }

    // ---- events

    @Override
    public void podEvent(String node, PodView pod, String field, EventType type, String reason, String message) {
        ObjectNode about = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Pod")
                .put("namespace", pod.namespace()).put("name", pod.name()).put("uid", pod.uid());
        if (!field.isEmpty()) {
            about.put("fieldPath", field);
        }
        event(eventCalls, node, pod.namespace(), pod.name(), about, type, reason, message);
    }

    @Override
    public void nodeEvent(String node, String uid, String reason, String message) {
        ObjectNode about = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Node")
                .put("name", node).put("uid", uid);
        event(nodeEventCalls, node, "default", node, about, EventType.NORMAL, reason, message);
    }

    private void event(CallGate gate, String node, String namespace, String name, ObjectNode about, EventType type,
            String reason, String message) {
        Instant now = clock.instant();
        ObjectNode event = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Event");
        event.putObject("metadata").put("namespace", namespace).put("name",
                name + "." + Long.toHexString(eventNumber.incrementAndGet()));
        event.set("involvedObject", about);
        event.put("reason", reason)
                .put("message", message.substring(0, Math.min(message.length(), EVENT_MESSAGE_LENGTH_MAX)))
                .put("type", type.text);
        event.putObject("source").put("component", "kubelet").put("host", node);
        event.put("firstTimestamp", Timestamps.format(now)).put("lastTimestamp", Timestamps.format(now)).put("count", 1)
                .put("reportingComponent", "kubelet").put("reportingInstance", node);
        byte[] body = event.toString().getBytes(StandardCharsets.UTF_8);
        ApiRequest request = json("POST", ApiPath.of(Resources.EVENTS).in(namespace), body).withAccept(CHEAPEST);
        gate.call(() -> clients.client().sendAsync(request)
                .exceptionally(error -> null));
    }
}
