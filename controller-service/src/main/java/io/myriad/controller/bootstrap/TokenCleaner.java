package io.myriad.controller.bootstrap;

import java.time.Duration;
import java.time.Instant;

import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

/** Deletes bootstrap tokens when they expire. */
public final class TokenCleaner implements LoopController {
    private final ControllerContext context;
    private final Informer<BootstrapToken> tokens;
    private final ControlLoop<ObjectKey> loop;

    public TokenCleaner(ControllerContext context) {
        this.context = context;
        this.tokens = BootstrapToken.informer(context.informers());
        this.loop = ControlLoop.over(tokens, context, 1, this::reconcile);
        tokens.addHandler(ControlLoop.enqueueing(loop));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        BootstrapToken token = tokens.get(key);
        if (token == null || token.end() == null) {
            return Requeue.NONE;
        }
        Instant now = context.clock().instant();
        if (!token.expired(now)) {
            return Requeue.after(Duration.between(now, token.end()).toMillis() + 1);
        }
        ApiErrors.ignoreNotFound(() -> context.client().delete(
                ApiPath.of(Resources.SECRETS).in(key.namespace()).named(key.name()),
                DeleteOptions.ofUid(token.uid())));
        return Requeue.NONE;
    }
}
