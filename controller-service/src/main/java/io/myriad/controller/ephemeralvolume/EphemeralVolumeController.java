package io.myriad.controller.ephemeralvolume;

import java.util.List;

import io.micrometer.core.instrument.Counter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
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
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.Ownership;

/**
 * Creates a PersistentVolumeClaim for each generic ephemeral volume of a pod. The pod owns the claim, so it is
 * garbage-collected with the pod.
 */
public final class EphemeralVolumeController implements LoopController {
    private final ControllerContext context;
    private final Informer<Pod> pods;
    private final Informer<CachedClaim> claims;
    private final EventRecorder recorder;
    private final Counter attempts;
    private final Counter failures;
    private final ControlLoop<ObjectKey> loop;

    /** @param workers the number of pods synced concurrently */
    public EphemeralVolumeController(int workers, ControllerContext context) {
        this.context = context;
        this.pods = context.informers().pods();
        this.claims = context.informers().volumeClaims();
        this.recorder = context.recorder("ephemeral_volume");
        this.attempts = context.registry().counter("ephemeral_volume_controller_create");
        this.failures = context.registry().counter("ephemeral_volume_controller_create_failures");
        this.loop = new ControlLoop<>(context, workers, this::podsWithoutClaim, this::reconcile);
        pods.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, Pod now, boolean initial) {
                if (!initial && lacksClaim(now)) {
                    loop.enqueue(key);
                }
            }
        });
        claims.addHandler(new InformerHandler<>() {
            @Override
            public void deleted(ObjectKey key, CachedClaim last) {
                pods.byIndex(ClusterInformers.PODS_BY_CLAIM, key.toString())
                        .forEach(pod -> loop.enqueue(pod.meta().key()));
            }
        });
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private List<ObjectKey> podsWithoutClaim() {
        return pods.values().stream().filter(this::lacksClaim).map(pod -> pod.meta().key()).toList();
    }

    private boolean lacksClaim(Pod pod) {
        return !pod.claims().isEmpty() && !pod.meta().terminating() && pod.claims().stream()
                .anyMatch(use -> use.ephemeral() && !hasClaim(pod, use));
    }

    private boolean hasClaim(Pod pod, ClaimUse use) {
        CachedClaim claim = claims.get(pod.meta().namespace(), use.claim());
        return claim != null && claim.isOf(pod);
    }

    private Requeue reconcile(ObjectKey key) {
        Pod pod = pods.get(key);
        if (pod == null || !lacksClaim(pod)) {
            return Requeue.NONE;
        }
        ApiErrors.ignoreNotFound(() -> {
            ObjectNode tree = context.client().get(ApiPath.of(Resources.PODS).in(key.namespace()).named(key.name()));
            if (tree.path("metadata").path("uid").asString("").equals(pod.meta().uid())) {
                tree.path("spec").path("volumes").forEach(volume -> provide(pod, volume));
            }
        });
        return Requeue.NONE;
    }

    private void provide(Pod pod, JsonNode volume) {
        ClaimUse use = new ClaimUse(pod.meta().name() + "-" + volume.path("name").asString(""), true);
        if (!volume.has("ephemeral") || hasClaim(pod, use)) {
            return;
        }
        String namespace = pod.meta().namespace();
        if (claims.get(namespace, use.claim()) != null) {
            // No retry: deleting the conflicting claim requeues the pod.
            fail(pod, volume, "PVC " + namespace + "/" + use.claim() + " was not created for pod " + pod.meta().key()
                    + " (pod is not owner)");
            return;
        }
        attempts.increment();
        try {
            context.client().create(ApiPath.of(Resources.PERSISTENT_VOLUME_CLAIMS).in(namespace),
                    claim(pod, use.claim(), volume.path("ephemeral").path("volumeClaimTemplate")));
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.ALREADY_EXISTS || ApiErrors.isNamespaceTerminating(e)) {
                return;
            }
            failures.increment();
            fail(pod, volume, "create PVC " + use.claim() + ": " + e.getMessage());
            throw e;
        }
    }

    private void fail(Pod pod, JsonNode volume, String why) {
        recorder.record(Event.warning(pod.reference(), "FailedBinding",
                "ephemeral volume " + volume.path("name").asString("") + ": " + why));
    }

    private static ObjectNode claim(Pod pod, String name, JsonNode template) {
        ObjectNode claim = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind",
                "PersistentVolumeClaim");
        ObjectNode metadata = claim.putObject("metadata").put("name", name);
        for (String field : List.of("annotations", "labels")) {
            if (template.path("metadata").has(field)) {
                metadata.set(field, template.path("metadata").path(field));
            }
        }
        metadata.putArray("ownerReferences").add(Ownership.controller(pod.reference()));
        claim.set("spec", template.path("spec"));
        return claim;
    }
}
