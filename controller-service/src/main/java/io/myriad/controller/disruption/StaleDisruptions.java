package io.myriad.controller.disruption;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.Conditions;
import io.myriad.controller.model.Pod;

/** Resets the DisruptionTarget condition of pods that have not been deleted after two minutes. */
final class StaleDisruptions implements LoopController {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String CONDITION = "DisruptionTarget";

    private final ControllerContext context;
    private final Informer<Pod> pods;
    private final ControlLoop<ObjectKey> loop;

    StaleDisruptions(ControllerContext context) {
        this.context = context;
        this.pods = context.informers().pods();
        this.loop = new ControlLoop<>(context, 1, this::marked, this::reconcile);
        pods.addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, Pod before, Pod now) {
                if (isMarked(now) && !isMarked(before)) {
                    loop.enqueueAfter(key, TIMEOUT.toMillis());
                }
            }
        });
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private static boolean isMarked(Pod pod) {
        return pod.disrupted() && pod.active();
    }

    private List<ObjectKey> marked() {
        return pods.values().stream().filter(StaleDisruptions::isMarked).map(pod -> pod.meta().key()).toList();
    }

    private Requeue reconcile(ObjectKey key) {
        Pod pod = pods.get(key);
        if (pod == null || !isMarked(pod)) {
            return Requeue.NONE;
        }
        ApiPath path = ApiPath.of(Resources.PODS).in(key.namespace()).named(key.name());
        Requeue[] left = {Requeue.NONE};
        ApiErrors.ignoreNotFound(() -> left[0] = resetCondition(path, pod));
        return left[0];
    }

    /** Reads the pod from the API server, since the condition's time and reason are rarely needed and not cached. */
    private Requeue resetCondition(ApiPath path, Pod pod) {
        ObjectNode tree = context.client().get(path);
        ObjectNode condition = Conditions.find(tree.path("status"), CONDITION);
        // A condition set by the kubelet is never stale: termination may take any time.
        if (condition == null || !condition.path("status").asString("").equals("True")
                || condition.path("reason").asString("").equals("TerminationByKubelet")
                || tree.path("metadata").has("deletionTimestamp")) {
            return Requeue.NONE;
        }
        Instant now = context.clock().instant();
        String since = condition.path("lastTransitionTime").asString("");
        Instant deadline = since.isEmpty() ? now : Timestamps.parse(since).plus(TIMEOUT);
        if (deadline.isAfter(now)) {
            return Requeue.after(Math.max(1, Duration.between(now, deadline).toMillis()));
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").put("uid", pod.meta().uid());
        patch.putObject("status").putArray("conditions").addObject().put("type", CONDITION).put("status", "False")
                .put("observedGeneration", pod.meta().generation()).put("lastTransitionTime", Timestamps.format(now))
                .putNull("reason").putNull("message");
        context.client().patch(path.sub("status"), PatchType.STRATEGIC, patch);
        return Requeue.NONE;
    }
}
