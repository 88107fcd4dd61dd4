package io.myriad.scheduler;

import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Futures;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.model.storage.ClaimSpec;
import io.myriad.model.storage.PersistentVolume;
import io.myriad.model.storage.PersistentVolumeClaim;
import io.myriad.process.LogMarkers;
import io.myriad.scheduler.core.VolumeRequirements;
import io.myriad.scheduler.device.DeviceClaim;
import io.myriad.scheduler.device.DeviceGrant;
import io.myriad.scheduler.extender.HttpExtenders;
import io.myriad.scheduler.loop.Input;
import io.myriad.scheduler.loop.PodWriter;
import io.myriad.scheduler.model.Pod;

/**
 * Writes bindings, pod conditions and preemptions through the API client, with limits on in-flight requests. Of several
 * pending conditions for a pod, only the latest is written. Thread-safe.
 */
final class ApiPodWriter implements PodWriter {
    private static final Logger log = LoggerFactory.getLogger(ApiPodWriter.class);

    /** Maximum number of in-flight bindings. */
    static final int BINDINGS_MAX = 128;
    /** Maximum number of in-flight pod condition updates. */
    static final int STATUS_UPDATES_MAX = 16;

    private record StatusUpdate(Pod pod, Pod.@Nullable Condition condition, @Nullable String nominatedNode) {}

    private final ApiClient client;
    private final BooleanSupplier preemptionPrevented;
    private final ClaimWriter claims;
    private final Map<String, EventRecorder> events;
    private final InstantSource clock;
    private final @Nullable HttpExtenders extenders;
    private final AtomicInteger bindings = new AtomicInteger();
    private final LinkedHashMap<String, StatusUpdate> waiting = new LinkedHashMap<>();
    private int explaining;
    private Consumer<Input> loop = input -> {};

    /**
     * @param client a fenced client, which writes only while this process is the leader
     * @param events the event recorders by scheduler name
     * @param extenders the extenders, one of which may bind pods instead; or null
     */
    ApiPodWriter(ApiClient client, Map<String, EventRecorder> events, InstantSource clock,
            @Nullable HttpExtenders extenders, BooleanSupplier preemptionPrevented) {
        this.preemptionPrevented = preemptionPrevented;
        this.client = client;
        this.claims = new ClaimWriter(client, clock);
        this.events = events;
        this.clock = clock;
        this.extenders = extenders;
    }

    /** Sets the receiver of responses. Call it before the loop starts. */
    void answerTo(Consumer<Input> newLoop) {
        loop = newLoop;
    }

    private static ApiPath path(Pod pod) {
        return ApiPath.of(Resources.PODS).in(pod.namespace()).named(pod.name());
    }

    private static ObjectReference reference(Pod pod) {
        return ObjectReference.of("v1", "Pod", pod.namespace(), pod.name(), pod.uid(),
                pod.pending() == null ? "" : pod.pending().resourceVersion());
    }

    // ---- bindings

    @Override
    public int availableBindings() {
        return BINDINGS_MAX - bindings.get();
    }

    @Override
    public void bind(Pod pod) {
        bindings.incrementAndGet();
        CompletableFuture<Void> bound = extenders == null
                ? bindItself(pod)
                : extenders.bind(pod, () -> bindItself(pod));
        bound.whenComplete((answer, error) -> {
            bindings.decrementAndGet();
            Throwable cause = Futures.unwrap(error);
            loop.accept(new Input.Bound(pod, outcome(cause), cause == null ? "" : text(cause)));
        });
    }

    private CompletableFuture<Void> bindItself(Pod pod) {
        ObjectNode binding = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind", "Binding");
        binding.putObject("metadata").put("name", pod.name()).put("namespace", pod.namespace()).put("uid", pod.uid());
        binding.putObject("target").put("kind", "Node").put("name", pod.node());
        ApiRequest request = ApiRequest.of("POST", path(pod).sub("binding").text()).withBody(ApiRequest.JSON,
                JsonWriter.write(binding)).withoutResponseBody();
        return client.sendAsync(request).thenAccept(answer -> {});
    }

    @Override
    public void bindVolumes(Pod pod, VolumeRequirements.Bindings volumes) {
        ObjectNode selection = JsonNodes.FACTORY.objectNode();
        selection.putObject("metadata").putObject("annotations").put(PersistentVolumeClaim.SELECTED_NODE, pod.node());
        for (String claim : volumes.dynamicProvisions()) {
            supply(pod, ApiPath.of(Resources.PERSISTENT_VOLUME_CLAIMS).in(pod.namespace()).named(claim), selection);
        }
        volumes.staticBindings().forEach((spec, volume) -> supply(pod,
                ApiPath.of(Resources.PERSISTENT_VOLUMES).named(volume.name()), preBindPatch(spec, volume)));
    }

    private void supply(Pod pod, ApiPath path, ObjectNode patch) {
        client.patchAsync(path, PatchType.MERGE, patch).whenComplete((done, error) -> {
            Throwable cause = Futures.unwrap(error);
            if (cause != null) {
                loop.accept(new Input.Bound(pod, outcome(cause), "binding volumes: " + text(cause)));
            }
        });
    }

    /**
     * Returns the patch that pre-binds a volume to a claim, conditional on the volume's resource version. The volume
     * binder completes the binding.
     */
    private static ObjectNode preBindPatch(ClaimSpec spec, PersistentVolume volume) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        ObjectNode metadata = patch.putObject("metadata").put("resourceVersion", volume.resourceVersion());
        if (!volume.isClaimed()) {
            metadata.putObject("annotations").put("pv.kubernetes.io/bound-by-controller", "yes");
        }
        patch.putObject("spec").putObject("claimRef").put("apiVersion", "v1").put("kind", "PersistentVolumeClaim")
                .put("namespace", spec.namespace()).put("name", spec.name()).put("uid", spec.uid());
        return patch;
    }

    // ---- ResourceClaims

    @Override
    public void reserve(Pod pod, List<DeviceGrant> grants) {
        bindings.incrementAndGet();
        claims.reserve(pod, grants).whenComplete((written, error) -> {
            bindings.decrementAndGet();
            Throwable cause = Futures.unwrap(error);
            loop.accept(cause == null
                    ? new Input.Reserved(pod, written)
                    : new Input.Bound(pod, outcome(cause),
                            "running PreBind plugin \"DynamicResources\": " + text(cause)));
        });
    }

    @Override
    public void unreserve(Pod pod, DeviceClaim claim) {
        claims.unreserve(pod, claim).whenComplete(
                (done, error) -> report("release resource claim " + claim.key() + " from pod " + pod.key(),
                        Futures.unwrap(error)));
    }

    @Override
    public void deallocate(DeviceClaim claim) {
        claims.deallocate(claim).whenComplete(
                (done, error) -> report("deallocate resource claim " + claim.key(), Futures.unwrap(error)));
    }

    private static Input.Bound.Outcome outcome(@Nullable Throwable cause) {
        if (cause == null) {
            return Input.Bound.Outcome.BOUND;
        }
        if (cause instanceof StatusException status && status.status().reason() == StatusReason.NOT_FOUND) {
            return Input.Bound.Outcome.GONE;
        }
        return cause instanceof TransportException transport && !transport.mayHaveBeenSent()
                ? Input.Bound.Outcome.NOT_SENT
                : Input.Bound.Outcome.FAILED;
    }

    // ---- pod conditions

    @Override
    public void updateStatus(Pod pod, Pod.@Nullable Condition condition, @Nullable String nominatedNode) {
        synchronized (waiting) {
            StatusUpdate before = waiting.remove(pod.uid());
            waiting.put(pod.uid(), new StatusUpdate(pod,
                    condition == null && before != null ? before.condition : condition,
                    nominatedNode == null && before != null ? before.nominatedNode : nominatedNode));
        }
        explainNext();
    }

    private void explainNext() {
        StatusUpdate next;
        synchronized (waiting) {
            Map.Entry<String, StatusUpdate> first = waiting.firstEntry();
            if (explaining >= STATUS_UPDATES_MAX || first == null) {
                return;
            }
            explaining++;
            next = first.getValue();
            waiting.remove(first.getKey());
        }
        client.patchAsync(path(next.pod).sub("status"), PatchType.STRATEGIC, patch(next))
                .whenComplete((done, error) -> {
                    Throwable cause = Futures.unwrap(error);
                    synchronized (waiting) {
                        explaining--;
                        if (cause instanceof TransportException transport && !transport.mayHaveBeenSent()) {
                            waiting.clear(); // not the leader, or no server: the next scheduling attempt writes the condition again
                        }
                    }
                    report("update the condition of pod " + next.pod.key(), cause);
                    explainNext();
                });
    }

    private ObjectNode patch(StatusUpdate explanation) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        Pod pod = explanation.pod;
        patch.putObject("metadata").put("uid", pod.uid());
        ObjectNode status = patch.putObject("status");
        Pod.Condition condition = explanation.condition;
        if (condition != null) {
            ObjectNode entry = status.putArray("conditions").addObject().put("type", "PodScheduled")
                    .put("status", condition.holds() ? "True" : "False").put("reason", condition.reason())
                    .put("message", condition.message());
            Pod.Condition before = pod.pending() == null ? null : pod.pending().condition();
            if (before == null || before.holds() != condition.holds()) {
                entry.putNull("lastProbeTime").put("lastTransitionTime", Timestamps.format(clock.instant()));
            }
            if (pod.pending() != null && pod.pending().generation() > 0) {
                entry.put("observedGeneration", pod.pending().generation());
            }
        }
        if (explanation.nominatedNode != null) {
            if (explanation.nominatedNode.isEmpty()) {
                status.putNull("nominatedNodeName");
            } else {
                status.put("nominatedNodeName", explanation.nominatedNode);
            }
        }
        return patch;
    }

    @Override
    public void event(Pod pod, boolean warning, String reason, String action, String note) {
        record(pod, new Event(reference(pod), null, warning, reason, action, note));
    }

    /** Records an event under the pod's scheduler name. */
    private void record(Pod pod, Event event) {
        EventRecorder recorder = events.get(schedulerName(pod));
        if (recorder != null) {
            recorder.record(event);
        }
    }

    private static String schedulerName(Pod pod) {
        return pod.pending() == null ? "" : pod.pending().schedulerName();
    }

    // ---- preemption

    @Override
    public void preempt(Pod victim, Pod preemptor) {
        if (preemptionPrevented.getAsBoolean()) {
            log.warn(LogMarkers.MAY_FLOOD, "Not preempting pod {} while an object is unreadable", victim.key());
            return;
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").put("uid", victim.uid());
        patch.putObject("status").putArray("conditions").addObject().put("type", "DisruptionTarget")
                .put("status", "True").put("reason", "PreemptionByScheduler")
                .put("message", schedulerName(preemptor) + ": preempting to accommodate a higher priority pod")
                .put("lastTransitionTime", Timestamps.format(clock.instant()));
        client.patchAsync(path(victim).sub("status"), PatchType.STRATEGIC, patch)
                .thenCompose(done -> client.deleteAsync(path(victim), DeleteOptions.ofUid(victim.uid())))
                .whenComplete((done, error) -> {
                    Throwable cause = Futures.unwrap(error);
                    report("preempt pod " + victim.key(), cause);
                    if (cause == null) {
                        record(preemptor, new Event(reference(victim), reference(preemptor), false, "Preempted",
                                "Preempting", "Preempted by pod " + preemptor.uid() + " on node " + victim.node()));
                    }
                });
    }

    // ---- errors

    private static void report(String action, @Nullable Throwable cause) {
        if (cause instanceof StatusException status && status.status().reason() == StatusReason.NOT_FOUND) {
            return; // the pod is gone
        }
        if (cause instanceof TransportException.NotLeader) {
            log.debug("Failed to {}: {}", action, cause.getMessage());
        } else if (cause instanceof StatusException || cause instanceof TransportException) {
            log.warn("Failed to {}: {}", action, cause.getMessage());
        } else if (cause != null) {
            log.error("Failed to {}", action, cause);
        }
    }

    private static String text(Throwable cause) {
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }
}
