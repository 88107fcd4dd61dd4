package io.myriad.controller.volumeprotection;

import java.util.Collection;

import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.CachedVolume;
import io.myriad.controller.model.ClusterInformers;

/** Protects VolumeAttributesClasses from deletion while a claim or volume references them. */
public final class AttributesClassProtectionController implements LoopController {
    private static final int WORKERS = 1;

    private final Protection protection;
    private final Informer<CachedObject> classes;
    private final Informer<CachedClaim> claims;
    private final Informer<CachedVolume> volumes;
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
            public void updated(ObjectKey key, CachedClaim before, CachedClaim now) {
                if (!before.fields().attributesClasses().equals(now.fields().attributesClasses())) {
                    wake(before.fields().attributesClasses());
                }
            }

            @Override
            public void deleted(ObjectKey key, CachedClaim last) {
                wake(last.fields().attributesClasses());
            }
        });
        volumes.addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, CachedVolume before, CachedVolume now) {
                if (!before.fields().attributesClass().equals(now.fields().attributesClass())) {
                    deleted(key, before);
                }
            }

            @Override
            public void deleted(ObjectKey key, CachedVolume last) {
                if (!last.fields().attributesClass().isEmpty()) {
                    loop.enqueue(ObjectKey.of(last.fields().attributesClass()));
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

    private Requeue reconcile(ObjectKey key) {
        CachedObject attributesClass = classes.get(key);
        if (attributesClass != null) {
            protection.settle(attributesClass,
                    () -> volumes.countByIndex(ClusterInformers.VOLUMES_BY_ATTRIBUTES_CLASS, key.name()) > 0
                            || claims.countByIndex(ClusterInformers.CLAIMS_BY_ATTRIBUTES_CLASS, key.name()) > 0);
        }
        return Requeue.NONE;
    }
}
