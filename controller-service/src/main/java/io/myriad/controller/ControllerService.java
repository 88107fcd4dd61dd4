package io.myriad.controller;

import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

import io.micrometer.core.instrument.MeterRegistry;

import io.myriad.control.component.ReplicatedComponent;
import io.myriad.control.election.Leadership;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.management.Service;

/** The controller manager of one replica: all enabled controllers, run while this replica is the leader. */
final class ControllerService implements Service, ReplicatedComponent.Workers {
    /** The part before the slash is the field manager that GitOps tools expect controllers to have. */
    private static final String USER_AGENT = "kube-controller-manager/myriad";
    /** How long a reconciliation may continue after it was told to stop; shorter than a lease. */
    private static final long STOP_GRACE_MILLIS = 3_000;

    private final ReplicatedComponent component;
    private final List<Controller> controllers;
    private final Queue<Runnable> afterStart = new ConcurrentLinkedQueue<>();

    /**
     * @param registry for metrics
     * @param metricsText the registry's content, for {@code /metrics}
     * @throws IOException when the kubeconfig or another file cannot be read
     * @throws IllegalArgumentException when a file's content or a combination of options is invalid
     */
    ControllerService(ControllerOptions options, MeterRegistry registry, Supplier<String> metricsText)
            throws IOException {
        this.component = new ReplicatedComponent(new ReplicatedComponent.Settings(options.election().name(),
                options.api(), USER_AGENT, options.election(), options.serving()), registry, metricsText);
        ControllerContext context = new ControllerContext("", component.client(),
                new ClusterInformers(component.informers()), registry, InstantSource.system(), System::nanoTime,
                () -> ThreadLocalRandom.current().nextLong(), afterStart::add);
        this.controllers = Controllers.create(options, component.authorities(), context);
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

    /** Why this replica is not ready; empty if it is. */
    Optional<String> problem() {
        return component.problem();
    }

    boolean leading() {
        return component.isLeading();
    }

    /** The identity of the leader, or empty if unknown. */
    String leader() {
        return component.leader();
    }

    /** Whether this replica holds the Lease; available before {@link #start}. */
    Leadership leadership() {
        return component.leadership();
    }

    @Override
    public boolean isLive() { return component.isLive(); }

    @Override
    public void close() {
        component.close();
    }
}
