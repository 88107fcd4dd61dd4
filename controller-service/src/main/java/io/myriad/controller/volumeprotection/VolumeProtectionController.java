package io.myriad.controller.volumeprotection;

import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedVolume;

/** Protects PersistentVolumes from deletion while they are bound. */
public final class VolumeProtectionController implements LoopController {
    private static final int WORKERS = 4;

    private final Protection protection;
    private final Informer<CachedVolume> volumes;
    private final ControlLoop<ObjectKey> loop;

    public VolumeProtectionController(ControllerContext context) {
        this.protection = new Protection(context.client(), Resources.PERSISTENT_VOLUMES, "kubernetes.io/pv-protection");
        this.volumes = context.informers().volumes();
        this.loop = ControlLoop.over(volumes, context, WORKERS, this::reconcile);
        volumes.addHandler(ControlLoop.enqueueing(loop));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        CachedVolume volume = volumes.get(key);
        if (volume != null) {
            protection.settle(volume.object(), () -> volume.fields().phase().equals("Bound"));
        }
        return Requeue.NONE;
    }
}
