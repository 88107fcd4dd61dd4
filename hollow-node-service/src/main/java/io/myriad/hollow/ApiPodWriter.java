package io.myriad.hollow;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.hollow.api.EventType;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.api.PodApi;
import io.myriad.hollow.command.PodInterpreter;
import io.myriad.hollow.command.PodOutcome;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodCommands;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.node.NodeLoop;
import io.myriad.interpreter.limit.ProgramExecutor;
import io.myriad.process.HeapShare;

/** Sends the requests for the pods of simulated nodes, with a concurrency limit for each kind. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // results and failures reach the loop as messages
final class ApiPodWriter implements PodApi {
    private static final Logger log = LoggerFactory.getLogger(ApiPodWriter.class);

    private static final GroupVersionResource TRUST_BUNDLES = new GroupVersionResource("certificates.k8s.io", "v1",
            "clustertrustbundles");
    /** Maximum number of in-flight reads of objects that pods reference. */
    private static final int OBJECT_CALLS_MAX = 16;
    /** Maximum number of in-flight pod events. The store commits concurrent writes together. */
    private static final int EVENT_CALLS_MAX = 48;
    /**
     * The events of 20,000 production pods. A longer backlog would keep the processors busy for many minutes after a
     * rollout, and delay new events as long, only for the API server to evict most of them.
     */
    private static final long QUEUED_EVENTS_MAX = 250_000;
    /** The total limit on in-flight requests. */
    static final int CALLS_MAX = NodeLoop.POD_CALLS_MAX + OBJECT_CALLS_MAX + EVENT_CALLS_MAX;

    /** The status codes with which validation, authorization and admission refuse a write. */
    private static final Set<Integer> REFUSALS = Set.of(400, 403, 413, 422);

    private final NodeClients clients;
    private final ApiSender sender;
    private final KubeletEvents events;
    private final PodWatches watches;
    private final ProgramExecutor programs;
    private final CallGate objectCalls;
    private final CallGate eventCalls;
    private final CallGate kubemarkWrites = new CallGate(1, Integer.MAX_VALUE);

    ApiPodWriter(NodeClients clients, ApiSender sender, KubeletEvents events, PodWatches watches,
            ProgramExecutor programs,
            MeterRegistry registry) {
        this.clients = clients;
        this.sender = sender;
        this.events = events;
        this.watches = watches;
        this.programs = programs;
        this.objectCalls = sender.gate("object", OBJECT_CALLS_MAX, Integer.MAX_VALUE);
        this.eventCalls = sender.gate("event", EVENT_CALLS_MAX,
                Math.min(HeapShare.NODE_EVENTS.bytes(), QUEUED_EVENTS_MAX * KubeletEvent.BYTES));
        registry.more().counter("hollow_events_dropped", Tags.empty(), eventCalls,
                gate -> (double) gate.dropped() + events.failed());
    }

    @Override
    public void watchPods(int node, String name) {
        watches.watch(node, name);
    }

    @Override
    public void unwatchPods(int node) {
        watches.unwatch(node);
    }

    private static ApiPath path(PodView pod) {
        return ApiPath.of(Resources.PODS).in(pod.namespace()).named(pod.name());
    }

    @Override
    public void patchPod(int node, PodView pod, ObjectNode patch) {
        ApiRequest request = ApiSender.patch(path(pod).sub("status"), patch).withoutResponseBody();
        write(node, () -> sender.send(node, request, answer -> written(node, pod, answer)));
    }

    /** Starts a pod write. The loop limits those of all nodes; a kubelet's status manager sends one at a time. */
    private void write(int node, Supplier<CompletableFuture<?>> write) {
        if (clients.isKubemark()) {
            sender.call(node, kubemarkWrites, write);
        } else {
            var _ = write.get();
        }
    }

    private static NodeInput written(int node, PodView pod, ApiSender.Answer answer) {
        if (REFUSALS.contains(answer.code())) {
            log.warn("The API server refused the status of pod {}/{} with code {}: {}", pod.namespace(), pod.name(),
                    answer.code(), answer.problem());
        }
        return new NodeInput.PodWritten(node, pod.uid(), answer.code());
    }

    @Override
    public void deletePod(int node, PodView pod) {
        DeleteOptions options = DeleteOptions.ofUid(pod.uid()).withGracePeriodSeconds(0);
        write(node, () -> clients.call(node, client -> client.deleteAsync(path(pod), options))
                .whenComplete((done, error) -> sender
                        .tell(new NodeInput.PodWritten(node, pod.uid(), error == null ? 200 : ApiSender.code(error)))));
    }

    @Override
    public void readObject(int node, ObjectName object) {
        if (clients.isKubemark() && object.kind().isWatched()) {
            // Never on the loop's thread, which could block on its own mailbox.
            watches.read(node, object).thenAcceptAsync(sender::tell, Thread::startVirtualThread);
            return;
        }
        ApiPath path = switch (object.kind()) {
            case CONFIG_MAP -> ApiPath.of(Resources.CONFIG_MAPS).in(object.namespace());
            case SECRET -> ApiPath.of(Resources.SECRETS).in(object.namespace());
            case CLAIM -> ApiPath.of(Resources.PERSISTENT_VOLUME_CLAIMS).in(object.namespace());
            case TRUST_BUNDLE -> ApiPath.of(TRUST_BUNDLES);
        };
        // The result serves the pods of all nodes, so it must not depend on the permissions of one.
        int reader = clients.isKubemark() ? NodeClients.NO_NODE : node;
        ApiRequest request = ApiRequest.of("GET", path.named(object.name()).text());
        objectCalls.call(object.namespace(), () -> sender.send(reader, request, answer -> NodeInput.ObjectRead.of(node,
                object, answer.code(),
                answer.response() == null ? MissingNode.getInstance() : answer.response().tree())));
    }

    @Override
    public void readNode(int node, String name) {
        sender.send(node, objectCalls, ApiRequest.of("GET", ApiPath.of(Resources.NODES).named(name).text()),
                answer -> new NodeInput.NodeRead(node, answer.code(),
                        answer.response() == null ? null : answer.response().tree()));
    }

    @Override
    public Future<?> runCommands(int node, PodView pod, PodCommands commands) {
        String namespace = pod.namespace();
        CompletableFuture<PodOutcome> run = programs.submit(namespace, slot -> commands.individual()
                ? runIndividually(pod, slot::checkpoint)
                : PodInterpreter.shared(commands.inputs(), slot::checkpoint));
        run.whenCompleteAsync((outcome, error) -> {
            if (error == null) {
                sender.tell(new NodeInput.CommandsRun(node, commands.key(), outcome, ""));
            } else if (!(error instanceof CancellationException)) {
                log.error("Failed to run the commands of a pod in namespace {}", namespace, error);
                sender.tell(new NodeInput.CommandsRun(node, commands.key(), null, error.toString()));
            }
        }, Thread::startVirtualThread); // never on the loop's thread, which could block on its own mailbox
        return run;
    }

    private PodOutcome runIndividually(PodView pod, Runnable checkpoint) {
        ApiPodReader objects = new ApiPodReader(clients.client());
        ObjectNode current = objects.pod(pod.namespace(), pod.name());
        return current == null
                ? new PodOutcome(Map.of(), false) // the watch reports the deletion
                : PodInterpreter.individual(current, objects, checkpoint);
    }

    @Override
    public void podEvent(String node, PodView pod, String field, EventType type, String reason, String message) {
        events.ofPod(eventCalls, node, pod, field, type, reason, message);
    }
}
