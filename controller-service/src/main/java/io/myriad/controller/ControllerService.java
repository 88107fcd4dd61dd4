package io.myriad.controller;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

import io.myriad.control.component.ReplicatedComponent;
import io.myriad.controller.loop.Controller;
import io.myriad.starter.Service;

/** The controller manager of one replica: all enabled controllers, run while this replica is the leader. */
final class ControllerService implements Service, ReplicatedComponent.Workers {
    /** The grace period for in-progress reconciliations on stop; shorter than the lease duration. */
    private static final long STOP_GRACE_MILLIS = 3_000;

    private final ReplicatedComponent component;
    private final List<Controller> controllers;
    private final Queue<Runnable> afterStart;

    /** @param afterStart tasks that controllers defer until all of them have started */
    ControllerService(ReplicatedComponent component, List<Controller> controllers, Queue<Runnable> afterStart) {
        this.component = component;
        this.controllers = controllers;
        this.afterStart = afterStart;
    }

    /** @throws ControllerStartException when the secure port cannot be served */
    @Override
    public void start() {
        try {
            component.start(this);
        } catch (IOException e) {
            throw new ControllerStartException("--secure-port: " + e.getMessage());
        }
    }

    @Override
    public CompletableFuture<Void> sync() {
        return CompletableFuture.allOf(controllers.stream().map(Controller::prepare).toArray(CompletableFuture[]::new))
                .thenCompose(prepared -> {
                    component.informers().start();
                    return component.informers().allSynced();
                });
    }

    @Override
    public void startWorking() {
        controllers.forEach(Controller::start);
        for (Runnable task = afterStart.poll(); task != null; task = afterStart.poll()) {
            task.run();
        }
    }

    @Override
    public CompletableFuture<Void> stopWorking() {
        return CompletableFuture.allOf(controllers.stream().map(controller -> controller.stop(STOP_GRACE_MILLIS))
                .toArray(CompletableFuture[]::new));
    }

    @Override
    public boolean isLive() { return component.isLive(); }

    @Override
    public void close() {
        component.close();
    }
}
