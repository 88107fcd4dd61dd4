package io.myriad.controller.volumeexpansion;

import java.util.List;

import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedClaim;

/**
 * Records an event for claims that request more than their capacity. The expansion itself is left to external drivers.
 */
public final class VolumeExpanderController implements LoopController {
    private final Informer<CachedClaim> claims;
    private final EventRecorder recorder;
    private final ControlLoop<ObjectKey> loop;

    public VolumeExpanderController(ControllerContext context) {
        this.claims = context.informers().volumeClaims();
        this.recorder = context.recorder("volume_expand");
        this.loop = new ControlLoop<>(context, 1, this::growing, this::reconcile);
        claims.addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, CachedClaim before, CachedClaim now) {
                if (now.fields().needsExpansion()
                        && now.fields().requested().compareTo(before.fields().requested()) > 0) {
                    loop.enqueue(key);
                }
            }
        });
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private List<ObjectKey> growing() {
        return claims.values().stream().filter(claim -> claim.fields().needsExpansion())
                .map(claim -> claim.meta().key()).toList();
    }

    private Requeue reconcile(ObjectKey key) {
        CachedClaim claim = claims.get(key);
        if (claim != null && claim.fields().needsExpansion()) {
            recorder.record(Event.normal(claim.object().reference(), "ExternalExpanding",
                    "waiting for an external controller to expand this PVC"));
        }
        return Requeue.NONE;
    }
}
