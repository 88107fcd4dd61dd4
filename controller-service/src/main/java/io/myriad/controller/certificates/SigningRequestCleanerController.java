package io.myriad.controller.certificates;

import java.time.Duration;

import io.myriad.control.client.DeleteOptions;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

/** Deletes old CertificateSigningRequests. */
public final class SigningRequestCleanerController implements LoopController {
    private final ControllerContext context;
    private final Informer<SigningRequest> requests;
    private final ControlLoop<ObjectKey> loop;

    public SigningRequestCleanerController(ControllerContext context) {
        this.context = context;
        this.requests = SigningRequest.informer(context.informers());
        this.loop = ControlLoop.over(requests, context, 1, this::reconcile);
        requests.addHandler(ControlLoop.enqueueing(loop));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        SigningRequest request = requests.get(key);
        if (request == null || request.end() == null) {
            return Requeue.NONE;
        }
        long left = Duration.between(context.clock().instant(), request.end()).toMillis();
        if (left >= 0) {
            return Requeue.after(left + 1);
        }
        ApiErrors.ignoreNotFound(() -> context.client().delete(SigningRequest.path(key.name()),
                DeleteOptions.ofUid(request.uid())));
        return Requeue.NONE;
    }
}
