package io.myriad.bench.rollout;

import java.time.Duration;
import java.util.Locale;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.bench.Figure;
import io.myriad.bench.Requests;
import io.myriad.bench.StoredObjects;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerSpec;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** The applications of a rollout: Deployments of equal size in one namespace. */
final class Deployments implements Workloads {
    private static final int MAX_REPLICAS = 100;

    private final ApiClient client;
    private final Workspace workspace;
    private final Shape shape;
    private final int count;
    private final int replicas;
    private final RolloutProgress rollout;
    private final InformerFactory informers;
    private int updates;

    /** Rounds the number of pods up, so that all Deployments have the same size. */
    Deployments(ApiClient client, Workspace workspace, Shape shape, int pods) {
        this.client = client;
        this.workspace = workspace;
        this.shape = shape;
        this.count = Math.ceilDiv(pods, MAX_REPLICAS);
        this.replicas = Math.ceilDiv(pods, Math.max(1, count));
        this.rollout = new RolloutProgress(count * replicas, System::nanoTime);
        this.informers = new InformerFactory(client, new CompositeMeterRegistry());
    }

    @Override
    public void prepareNodes() throws InterruptedException {
        if (shape == Shape.PRODUCTION && count > 0) {
            ProductionNodes.prepare(client, count);
        }
    }

    @Override
    public double fill(Duration limit, Progress progress) throws InterruptedException {
        informers.informer(InformerSpec
                .of(Resources.DEPLOYMENTS, deployment -> RolloutProgress.Status.of(deployment.content()))
                .in(workspace.name())).addHandler(rollout);
        informers.start();
        int pods = count * replicas;
        try (Applications applications = new Applications(client, workspace, shape, count, replicas)) {
            rollout.start();
            applications.start();
            for (int tenth = 1; tenth <= CostPerPod.TENTHS; tenth++) {
                int end = CostPerPod.end(tenth, pods);
                Waiting.until(limit.minusSeconds((long) rollout.seconds()),
                        () -> rollout.readyPods() >= Math.min(end, applications.expectedPods()));
                if (rollout.readyPods() < end && !rollout.wereAllReady()) {
                    throw new UserError("only " + rollout.readyPods() + " of " + pods + " pods are ready; "
                            + applications.failures().stream().map(Figure::name).findFirst()
                                    .orElse("the nodes need room for them, and --timeout raises the time limit"));
                }
                progress.line(String.format(Locale.ROOT, "   %,d of %,d pods ready after %.0f s", end, pods,
                        rollout.seconds()));
            }
        }
        return rollout.seconds();
    }

    @Override
    public void keepUpdating() throws InterruptedException {
        if (updates > 0 && !isUpdated()) {
            return;
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("spec").set("template", StoredObjects.stamp(++updates));
        Requests writes = new Requests(Applications.AT_A_TIME);
        try (writes) {
            for (int i = 0; i < count; i++) {
                ApiPath path = workspace.path(Resources.DEPLOYMENTS).named(StoredObjects.deploymentName(i));
                writes.send(() -> client.patchAsync(path, PatchType.MERGE, patch));
            }
        }
        writes.requireSuccess("updating a Deployment");
    }

    @Override
    public boolean isUpdated() { return rollout.updatedDeployments() == count; }

    @Override
    public void close() {
        informers.close();
    }
}
