package io.myriad.controller.volumeprotection;

import java.util.Collection;

import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Reconciler;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Volume;
import io.myriad.controller.model.VolumeClaim;

/** Protects VolumeAttributesClasses from deletion while a claim or volume references them. */
public final class AttributesClassProtectionController implements LoopController {
    private static final int WORKERS = 1;

    private final Protection protection;
    private final Informer<CachedObject> classes;
    private final Informer<VolumeClaim> claims;
    private final Informer<Volume> volumes;
    private final ControlLoop<ObjectKey> loop;

    public AttributesClassProtectionController(ControllerContext context) {
        this.protection = new Protection(context.client(), Resources.VOLUME_ATTRIBUTES_CLASSES,
                "kubernetes.io/vac-protection");
        this.classes = context.informers().volumeAttributesClasses();
        this.claims = context.informers().volumeClaims();
        this.volumes = context.informers().volumes();
        this.loop = ControlLoop.over(classes, context, WORKERS, this::reconcile);
        classes.addHandler(ControlLoop.enqueueing(loop));
        claims.addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, VolumeClaim before, VolumeClaim now) {
                if (!before.attributesClasses().equals(now.attributesClasses())) {
                    wake(before.attributesClasses());
                }
            }

            @Override
            public void deleted(ObjectKey key, VolumeClaim last) {
                wake(last.attributesClasses());
            }
        });
        volumes.addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, Volume before, Volume now) {
                if (!before.offer().attributesClass().equals(now.offer().attributesClass())) {
                    deleted(key, before);
                }
            }

            @Override
            public void deleted(ObjectKey key, Volume last) {
                if (!last.offer().attributesClass().isEmpty()) {
                    loop.enqueue(ObjectKey.of(last.offer().attributesClass()));
                }
            }
        });
    }

    private void wake(Collection<String> names) {
        names.forEach(name -> loop.enqueue(ObjectKey.of(name)));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private long reconcile(ObjectKey key) {
        CachedObject attributesClass = classes.get(key);
        if (attributesClass != null) {
            protection.settle(attributesClass,
                    () -> volumes.countByIndex(ClusterInformers.VOLUMES_BY_ATTRIBUTES_CLASS, key.name()) > 0
                            || claims.countByIndex(ClusterInformers.CLAIMS_BY_ATTRIBUTES_CLASS, key.name()) > 0);
        }
        return Reconciler.DONE;
    }
}
