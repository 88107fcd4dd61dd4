package io.myriad.controller;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.control.component.ReplicatedComponent;
import io.myriad.control.informer.InformerFactory;
import io.myriad.controller.loop.Controller;
import io.myriad.starter.Service;

/** The controller manager of one replica: all enabled controllers, run while this replica is the leader. */
final class ControllerService implements Service, ReplicatedComponent.Workers {
    /** The grace period for in-progress reconciliations on stop; shorter than the lease duration. */
    private static final long STOP_GRACE_MILLIS = 3_000;
    private static final Executor SYNC_CHECKS = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS,
            Thread::startVirtualThread);
    private static final Logger log = LoggerFactory.getLogger(ControllerService.class);

    private final ReplicatedComponent component;
    private final List<Controller> controllers;
    private final AfterStart afterStart;

    ControllerService(ReplicatedComponent component, List<Controller> controllers, AfterStart afterStart) {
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
                    CompletableFuture<Void> synced = component.informers().allSynced();
                    limitWait(synced, new InitialSync());
                    return synced;
                });
    }

    private void limitWait(CompletableFuture<Void> synced, InitialSync limit) {
        List<InformerFactory.Unsynced> unsynced = component.informers().unsynced();
        if (synced.isDone() || unsynced.isEmpty()) {
            return;
        }
        if (component.informers().anySynced() && limit.givesUp(unsynced, System.nanoTime())) {
            unsynced.forEach(
                    resource -> log.error("Starting without {}, which cannot be listed: {}", resource.resource(),
                            Objects.requireNonNullElse(resource.rejection(), "no response")));
            synced.complete(null);
        } else {
            SYNC_CHECKS.execute(() -> limitWait(synced, limit));
        }
    }

    @Override
    public void startWorking() {
        afterStart.deferDuring(() -> controllers.forEach(Controller::start));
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
