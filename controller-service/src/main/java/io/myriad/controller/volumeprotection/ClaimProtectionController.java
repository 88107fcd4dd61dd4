package io.myriad.controller.volumeprotection;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.api.version.Feature;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.ClaimUse;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Conditions;
import io.myriad.controller.model.Pod;

/**
 * Protects PersistentVolumeClaims from deletion while pods use them, and maintains the Unused condition of bound
 * claims.
 */
public final class ClaimProtectionController implements LoopController {
    private static final int WORKERS = 8;
    private static final int PAGE = 500;
    private static final String UNUSED = "Unused";

    private final ControllerContext context;
    private final Protection protection;
    private final Informer<CachedClaim> claims;
    private final Informer<Pod> pods;
    private final ControlLoop<ObjectKey> loop;

    public ClaimProtectionController(ControllerContext context) {
        this.context = context;
        this.protection = new Protection(context.client(), Resources.PERSISTENT_VOLUME_CLAIMS,
                "kubernetes.io/pvc-protection");
        this.claims = context.informers().volumeClaims();
        this.pods = context.informers().pods();
        this.loop = ControlLoop.over(claims, context, WORKERS, this::reconcile);
        claims.addHandler(ControlLoop.enqueueing(loop));
        pods.addHandler(new PodHandler());
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private final class PodHandler implements InformerHandler<Pod> {
        @Override
        public void added(ObjectKey key, Pod now, boolean initial) {
            if (!initial) {
                wake(now);
            }
        }

        @Override
        public void updated(ObjectKey key, Pod before, Pod now) {
            if (before.finished() != now.finished() || ClaimUsage.isShutDown(before) != ClaimUsage.isShutDown(now)) {
                wake(now);
            }
            if (!before.meta().uid().equals(now.meta().uid())) {
                wake(before);
            }
        }

        @Override
        public void deleted(ObjectKey key, Pod last) {
            wake(last);
        }

        private void wake(Pod pod) {
            for (ClaimUse use : pod.claims()) {
                loop.enqueue(new ObjectKey(pod.meta().namespace(), use.claim()));
            }
        }
    }

    private Requeue reconcile(ObjectKey key) {
        CachedClaim claim = claims.get(key);
        if (claim == null) {
            return Requeue.NONE;
        }
        List<Pod> users = pods.byIndex(ClusterInformers.PODS_BY_CLAIM, key.toString());
        if (!claim.meta().terminating() && claim.fields().phase().equals("Bound")
                && context.features().isEnabled(Feature.PERSISTENT_VOLUME_CLAIM_UNUSED_SINCE_TIME)) {
            boolean used = users.stream().anyMatch(pod -> ClaimUsage.uses(pod, claim));
            ApiErrors.ignoreNotFound(() -> say(key, claim, used));
        }
        protection.settle(claim.object(),
                () -> users.stream().anyMatch(pod -> ClaimUsage.keeps(pod, claim)) || isKeptByUnseenPod(claim));
        return Requeue.NONE;
    }

    /**
     * Whether a pod may still block the deletion. No kubelet starts a pod with a terminating claim, so the pod cache
     * suffices if it is at least as new as the deletion; otherwise the pods are listed from the API server.
     */
    private boolean isKeptByUnseenPod(CachedClaim claim) {
        if (pods.hasSeen(Long.parseLong(claim.meta().resourceVersion()))) {
            return pods.byIndex(ClusterInformers.PODS_BY_CLAIM, claim.meta().key().toString()).stream()
                    .anyMatch(pod -> ClaimUsage.keeps(pod, claim));
        }
        String next = "";
        do {
            ListPage page = context.client().list(ApiPath.of(Resources.PODS).in(claim.meta().namespace()),
                    Selection.ALL, PAGE, next);
            for (ApiObject pod : page.items()) {
                if (ClaimUsage.keeps(context.informers().read(pod), claim)) {
                    return true;
                }
            }
            next = page.continueToken();
        } while (!next.isEmpty());
        return false;
    }

    private void say(ObjectKey key, CachedClaim claim, boolean used) {
        ObjectNode tree = claim.object().tree();
        @Nullable
        ObjectNode known = Conditions.find(tree.path("status"), UNUSED);
        String status = used ? "False" : "True";
        if (known != null && known.path("status").asString("").equals(status)) {
            return;
        }
        Conditions.put(tree.withObject("status"), JsonNodes.FACTORY.objectNode().put("type", UNUSED)
                .put("status", status).put("lastTransitionTime", Timestamps.format(context.clock().instant()))
                .put("reason", used ? "PodUsingPVC" : "NoPodsUsingPVC")
                .put("message", used
                        ? "A pod is currently referencing this PVC"
                        : "No pods are currently referencing this PVC"));
        context.client().update(
                ApiPath.of(Resources.PERSISTENT_VOLUME_CLAIMS).in(key.namespace()).named(key.name()).sub("status"),
                tree);
    }
}
