package io.myriad.controller.certificates;

import java.time.Duration;
import java.time.Instant;

import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

/** Deletes PodCertificateRequests after 15 minutes, by which time kubelets have fetched their certificates. */
public final class PodCertificateRequestCleanerController implements LoopController {
    private static final Duration KEPT = Duration.ofMinutes(15);

    /** The cached fields of a PodCertificateRequest. */
    private record Request(String uid, Instant created) {}

    private final ControllerContext context;
    private final Informer<Request> requests;
    private final ControlLoop<ObjectKey> loop;

    public PodCertificateRequestCleanerController(ControllerContext context) {
        this.context = context;
        this.requests = context.informers().own(InformerSpec.of(Resources.POD_CERTIFICATE_REQUESTS,
                object -> new Request(object.uid(), Instant.ofEpochSecond(object.bytes().creationSeconds()))));
        this.loop = ControlLoop.over(requests, context, 1, this::reconcile);
        requests.addHandler(ControlLoop.enqueueing(loop));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        Request request = requests.get(key);
        if (request == null) {
            return Requeue.NONE;
        }
        long left = Duration.between(context.clock().instant(), request.created.plus(KEPT)).toMillis();
        if (left > 0) {
            return Requeue.after(left);
        }
        ApiErrors.ignoreNotFound(() -> context.client().delete(
                ApiPath.of(Resources.POD_CERTIFICATE_REQUESTS).in(key.namespace()).named(key.name()),
                DeleteOptions.ofUid(request.uid)));
        return Requeue.NONE;
    }
}
