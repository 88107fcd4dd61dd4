package io.myriad.controller.volumebinder;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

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
import io.myriad.controller.model.CachedVolume;

/** Maintains the phase of volumes, and applies their reclaim policy once their claims are gone. */
final class VolumeReclaimer implements LoopController {
    private static final int WORKERS = 8;

    private final ControllerContext context;
    private final Informer<CachedVolume> volumes;
    private final Informer<CachedClaim> claims;
    private final EventRecorder recorder;
    private final VolumeWrites<ObjectKey> writes;
    private final ControlLoop<ObjectKey> loop;

    VolumeReclaimer(EventRecorder recorder, ControllerContext context) {
        this.context = context;
        this.volumes = context.informers().volumes();
        this.claims = context.informers().volumeClaims();
        this.recorder = recorder;
        this.writes = new VolumeWrites<>(context);
        this.loop = ControlLoop.over(volumes, context, WORKERS, this::reconcile);
        volumes.addHandler(ControlLoop.enqueueing(loop));
        claims.addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, CachedClaim before, CachedClaim now) {
                if (!before.fields().volumeName().equals(now.fields().volumeName())) {
                    deleted(key, before);
                    deleted(key, now);
                }
            }

            @Override
            public void deleted(ObjectKey key, CachedClaim last) {
                if (!last.fields().volumeName().isEmpty()) {
                    loop.enqueue(ObjectKey.of(last.fields().volumeName()));
                }
            }
        });
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        CachedVolume volume = volumes.get(key);
        if (volume == null) {
            writes.forget(key);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        ApiErrors.ignoreNotFound(() -> settle(key, volume, volume.object().tree()));
        return Requeue.NONE;
    }

    private void settle(ObjectKey key, CachedVolume volume, ObjectNode tree) {
        if (volume.claim() == null || volume.fields().claimUid().isEmpty()) {
            writes.phase(key, tree, "Available", "");
            return;
        }
        String claimed = claimedVolume(volume);
        if (claimed == null) {
            reclaim(key, volume, tree);
        } else if (claimed.equals(key.name())) {
            writes.phase(key, tree, "Bound", "");
        } else if (claimed.isEmpty()) {
            warnOfMode(volume, tree); // the claim is being bound to this volume
        } else if (Binding.has(tree, Binding.PROVISIONED_BY) && policy(tree).equals("Delete")) {
            reclaim(key, volume, tree);
        } else {
            Binding.release(tree);
            writes.phase(key, writes.volume(key, tree), "Available", "");
        }
    }

    /**
     * Returns the {@code volumeName} of the claim that this volume references: empty if it is not bound yet, null if
     * the claim is gone.
     */
    private @Nullable String claimedVolume(CachedVolume volume) {
        ObjectKey key = volume.claim();
        CachedClaim known = key == null ? null : claims.get(key);
        if (key == null || known != null && known.meta().uid().equals(volume.fields().claimUid())) {
            return known == null ? null : known.fields().volumeName();
        }
        if (isReleased(volume)) {
            return null;
        }
        // The cache may lack the claim, and wrongly releasing the volume could lose data, so ask the API server.
        ObjectNode claim = context.client()
                .find(ApiPath.of(Resources.PERSISTENT_VOLUME_CLAIMS).in(key.namespace()).named(key.name()));
        return claim != null && claim.path("metadata").path("uid").asString("").equals(volume.fields().claimUid())
                ? claim.path("spec").path("volumeName").asString("")
                : null;
    }

    private static boolean isReleased(CachedVolume volume) {
        return volume.fields().phase().equals("Released") || volume.fields().phase().equals("Failed");
    }

    private void warnOfMode(CachedVolume volume, ObjectNode tree) {
        CachedClaim claim = volume.claim() == null ? null : claims.get(volume.claim());
        if (claim == null || claim.object().tree().path("spec").path("volumeMode").asString("Filesystem")
                .equals(tree.path("spec").path("volumeMode").asString("Filesystem"))) {
            return;
        }
        recorder.record(Event.warning(volume.object().reference(), "VolumeMismatch",
                "Cannot bind PersistentVolume to requested PersistentVolumeClaim \"" + claim.meta().name()
                        + "\" due to incompatible volumeMode."));
        recorder.record(Event.warning(claim.object().reference(), "VolumeMismatch", "Cannot bind PersistentVolume \""
                + volume.meta().name() + "\" to requested PersistentVolumeClaim due to incompatible volumeMode."));
    }

    private static String policy(ObjectNode volume) {
        return volume.path("spec").path("persistentVolumeReclaimPolicy").asString("");
    }

    private void reclaim(ObjectKey key, CachedVolume volume, ObjectNode tree) {
        ObjectNode released = isReleased(volume) ? tree : writes.phase(key, tree, "Released", "");
        switch (policy(tree)) {
            case "Retain" -> {}
            case "Delete" -> {
                // An external provisioner or CSI driver deletes its own volumes.
                boolean external = Binding.has(tree, Binding.PROVISIONED_BY) || tree.path("spec").has("csi");
                if (!external) {
                    fail(key, volume, released, "VolumeFailedDelete",
                            "error getting deleter volume plugin for volume \""
                                    + key.name() + "\": no deletable volume plugin matched");
                }
            }
            case "Recycle" -> fail(key, volume, released, "VolumeFailedRecycle",
                    "No recycler plugin found for the volume!");
            default -> fail(key, volume, released, "VolumeUnknownReclaimPolicy",
                    "Volume has unrecognized PersistentVolumeReclaimPolicy");
        }
    }

    private void fail(ObjectKey key, CachedVolume volume, ObjectNode tree, String reason, String message) {
        if (!tree.path("status").path("phase").asString("").equals("Failed")) {
            writes.phase(key, tree, "Failed", message);
            recorder.record(Event.warning(volume.object().reference(), reason, message));
        }
    }
}
