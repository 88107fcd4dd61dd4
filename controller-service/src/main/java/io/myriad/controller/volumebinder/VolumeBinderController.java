package io.myriad.controller.volumebinder;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.CachedStorageClass;
import io.myriad.controller.model.CachedVolume;
import io.myriad.controller.model.ClusterInformers;

/**
 * Binds claims and volumes: {@link ClaimBinder} syncs claims, and {@link VolumeReclaimer} syncs volumes. Unbound claims
 * are retried when their storage class changes or gets an available volume.
 */
public final class VolumeBinderController implements Controller {
    /** The batching delay: volumes may be created in bulk, and each could requeue all pending claims. */
    private static final long GATHER_MILLIS = 200;

    private final ControllerContext context;
    private final Informer<CachedClaim> claims;
    private final ClaimBinder binder;
    private final VolumeReclaimer reclaimer;
    private final ControlLoop<String> classLoop;

    public VolumeBinderController(ControllerContext context) {
        this.context = context;
        this.claims = context.informers().volumeClaims();
        EventRecorder recorder = context.recorder("persistentvolume-controller");
        this.binder = new ClaimBinder(recorder, context.named("claims"));
        this.reclaimer = new VolumeReclaimer(recorder, context.named("volumes"));
        this.classLoop = new ControlLoop<>(context, 1, List::of, this::wakeWaiting);
        context.informers().volumes().addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, CachedVolume now, boolean initial) {
                if (now.fields().isFree()) {
                    classLoop.enqueueAfter(now.fields().className(), GATHER_MILLIS);
                }
            }

            @Override
            public void updated(ObjectKey key, CachedVolume before, CachedVolume now) {
                added(key, now, false);
            }
        });
        context.informers().storageClasses().addHandler(InformerHandler.ofKey(key -> {
            classLoop.enqueue(key.name());
            CachedStorageClass now = context.informers().storageClasses().get(key);
            if (now != null && now.fields().isDefault()) {
                classLoop.enqueue("");
            }
        }));
    }

    private Requeue wakeWaiting(String className) {
        for (CachedClaim claim : claims.byIndex(ClusterInformers.UNBOUND_CLAIMS_BY_CLASS, className)) {
            binder.loop().enqueue(claim.meta().key());
        }
        return Requeue.NONE;
    }

    @Override
    public String name() {
        return context.name();
    }

    @Override
    public void start() {
        classLoop.start();
        reclaimer.start();
        binder.start();
    }

    @Override
    public CompletableFuture<Void> stop(long graceMillis) {
        return CompletableFuture.allOf(classLoop.stop(graceMillis), reclaimer.stop(graceMillis),
                binder.stop(graceMillis));
    }
}
