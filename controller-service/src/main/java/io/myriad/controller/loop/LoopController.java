package io.myriad.controller.loop;

import java.util.concurrent.CompletableFuture;

/** A controller with a single {@link ControlLoop}. */
public interface LoopController extends Controller {
    /** Returns the control loop, which is always the same instance. */
    ControlLoop<?> loop();

    @Override
    default String name() {
        return loop().name();
    }

    @Override
    default void start() {
        loop().start();
    }

    @Override
    default CompletableFuture<Void> stop(long graceMillis) {
        return loop().stop(graceMillis);
    }
}
