package io.myriad.bench.rollout;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Requests;
import io.myriad.bench.Settings;
import io.myriad.bench.StoredObjects;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerSpec;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Creates Deployments, waits until their pods are ready, and makes a rolling update. It reads no pods, because it may
 * share its cores with the cluster.
 */
public final class RolloutLoad {
    private static final int WRITES_AT_A_TIME = 32;
    /** The interval for conditions that need no request. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PREPARATION_LIMIT = Duration.ofMinutes(15);
    private static final Duration REMOVAL_LIMIT = Duration.ofMinutes(2);

    private final Target target;
    private final ApiClient client;
    private final Settings settings;
    private final Progress progress;
    private final Shape shape;
    private final int deployments;
    private final int pods;
    private final Duration timeout;
    private final ClusterProcesses processes;
    private final RolloutProgress rollout;
    private final NodeReadiness nodes = new NodeReadiness();
    private final List<Figure> figures = new ArrayList<>();

    public RolloutLoad(Target target, Settings settings, Progress progress) {
        this.target = target;
        this.client = target.client();
        this.settings = settings;
        this.progress = progress;
        this.shape = Shape.parse(settings.text(Settings.SHAPE, Shape.BARE.key()));
        this.deployments = settings.count(LoadOption.DEPLOYMENTS);
        this.pods = deployments * settings.count(LoadOption.REPLICAS);
        this.timeout = Duration.ofMillis(settings.get(LoadOption.TIMEOUT));
        this.processes = new ClusterProcesses(settings.processes(target.server()));
        this.rollout = new RolloutProgress(pods, System::nanoTime);
    }

    public RolloutResult run() throws IOException, InterruptedException {
        Workspace workspace = target.workspace();
        if (settings.isSet(Settings.KEEP)) {
            return measure(workspace);
        }
        RolloutResult result;
        try (workspace) {
            result = measure(workspace);
        } finally {
            if (shape == Shape.PRODUCTION) {
                ProductionNodes.restore(client);
            }
        }
        // The cluster's controllers delete the pods, which would slow down a run that follows.
        ApiPath namespace = ApiPath.of(Resources.NAMESPACES).named(workspace.name());
        if (!await("Removing the pods", REMOVAL_LIMIT, POLL_INTERVAL, () -> client.find(namespace) == null, () -> "")) {
            progress.line("The cluster is still deleting the namespace " + workspace.name());
        }
        return result;
    }

    private RolloutResult measure(Workspace workspace) throws IOException, InterruptedException {
        try (InformerFactory informers = new InformerFactory(client, new CompositeMeterRegistry())) {
            if (shape == Shape.PRODUCTION) {
                progress.step("Giving the simulated nodes images and zones", step -> {
                    ProductionNodes.prepare(client, deployments);
                    return true;
                });
            }
            watch(informers, workspace);
            ProductionNodes.size(client).ifPresent(figures::add);
            long cpuMillis = processes.cpuMillis();
            List<RolloutResult.Sample> series = create(workspace);
            if (series.getLast().pods() >= pods) {
                addUsage("all pods ready", cpuMillis);
                awaitEvents(workspace, series.getLast().seconds(), cpuMillis);
                if (!settings.isSet(Settings.SKIP_UPDATE) && processes.exited() == 0) {
                    update(workspace);
                }
            }
            figures.add(Figure.of("most nodes NotReady", nodes.mostNotReady(), Figure.Unit.COUNT));
            if (processes.exited() > 0) {
                figures.add(Figure.of("processes that exited", processes.exited(), Figure.Unit.FAILURES));
            }
            return new RolloutResult(target.server().toString(), figures, series);
        }
    }

    /** Starts the watches. In a comparison, it also waits until all nodes of the new cluster accept pods. */
    private void watch(InformerFactory informers, Workspace workspace) throws IOException, InterruptedException {
        // Informers would retry a forbidden request instead of reporting it.
        client.list(workspace.path(Resources.NODES), Selection.METADATA, 1, "");
        client.list(workspace.path(Resources.DEPLOYMENTS), Selection.METADATA, 1, "");
        informers.informer(InformerSpec.of(Resources.NODES, node -> NodeReadiness.State.of(node.content())))
                .addHandler(nodes);
        informers.informer(InformerSpec
                .of(Resources.DEPLOYMENTS, deployment -> RolloutProgress.Status.of(deployment.content()))
                .in(workspace.name())).addHandler(rollout);
        informers.start();
        CompletableFuture<Void> synced = informers.allSynced();
        if (!await("Reading the nodes of " + target.server(), PREPARATION_LIMIT, CHECK_INTERVAL,
                () -> synced.isDone() && nodes.ready() >= settings.count(LoadOption.NODES),
                () -> "(" + nodes.ready() + " ready)")) {
            throw new UserError(processes.exited() > 0
                    ? "a process of the cluster has exited"
                    : "only " + nodes.ready() + " nodes are ready after " + PREPARATION_LIMIT.toMinutes() + " minutes");
        }
        if (nodes.ready() == 0) {
            throw new UserError("the cluster has no node that is ready: kubectl get nodes");
        }
    }

    private List<RolloutResult.Sample> create(Workspace workspace) throws IOException, InterruptedException {
        nodes.start();
        rollout.start();
        write(number -> deploy(workspace, number));
        await("Waiting for " + pods + " pods in " + workspace.name(), timeout, CHECK_INTERVAL, rollout::wereAllReady,
                () -> "(" + rollout.readyPods() + " ready)");
        List<RolloutResult.Sample> series = rollout.series();
        series.stream().filter(sample -> sample.pods() > 0).findFirst()
                .ifPresent(first -> figures.add(Figure.of("first pod ready", first.seconds(), Figure.Unit.SECONDS)));
        RolloutResult.Sample last = series.getLast();
        if (last.pods() >= pods) {
            figures.add(Figure.of("all pods ready", last.seconds(), Figure.Unit.SECONDS));
        } else {
            figures.add(Figure.of("pods that did not become ready", pods - last.pods(), Figure.Unit.FAILURES));
            explain("Only " + last.pods() + " of " + pods + " pods are ready. The cluster needs controllers, "
                    + "a scheduler and room on its nodes; --timeout raises the time limit");
        }
        figures.add(Figure.of("pods", last.pods() / last.seconds(), Figure.Unit.PER_SECOND));
        return series;
    }

    private CompletableFuture<?> deploy(Workspace workspace, int number) {
        int replicas = settings.count(LoadOption.REPLICAS);
        if (shape == Shape.BARE) {
            return workspace.create(client, Resources.DEPLOYMENTS, workspace.objects().deployment(number, replicas));
        }
        ProductionApplication application = new ProductionApplication(workspace.objects(), number);
        ObjectNode deployment = application.deployment(replicas);
        return CompletableFuture.allOf(application.dependencies().entrySet().stream()
                .map(object -> workspace.create(client, object.getKey(), object.getValue()))
                .toArray(CompletableFuture<?>[]::new))
                .thenCompose(created -> workspace.create(client, Resources.DEPLOYMENTS, deployment));
    }

    private void awaitEvents(Workspace workspace, double readySeconds, long startCpuMillis)
            throws IOException, InterruptedException {
        AtomicLong cpuMillis = new AtomicLong(processes.cpuMillis());
        OptionalLong first = countEvents(workspace);
        if (first.isEmpty()) {
            progress.line("The server did not report the number of Events");
            return;
        }
        EventGrowth events = new EventGrowth(readySeconds, first.getAsLong());
        await("Waiting for the last Events", Duration.ofMillis(settings.get(LoadOption.SETTLE)), POLL_INTERVAL, () -> {
            OptionalLong count = countEvents(workspace);
            if (count.isPresent() && events.add(rollout.seconds(), count.getAsLong())) {
                cpuMillis.set(processes.cpuMillis());
            }
            return events.isSettled();
        }, () -> "");
        figures.addAll(events.figures());
        if (events.isSettled()) {
            processes.processorTime("last Event stored", cpuMillis.get() - startCpuMillis, pods)
                    .ifPresent(figures::add);
        } else {
            explain("The number of Events may still be growing; --settle raises the time limit");
        }
    }

    private OptionalLong countEvents(Workspace workspace) {
        try {
            return EventGrowth.count(client.send(ApiRequest.of("GET", workspace.path(Resources.EVENTS).text())
                    .withQuery("limit=1").withAccept(ApiRequest.JSON)).tree());
        } catch (StatusException | TransportException e) {
            return OptionalLong.empty(); // An overloaded server must not cost the other figures.
        }
    }

    private void update(Workspace workspace) throws IOException, InterruptedException {
        long cpuMillis = processes.cpuMillis();
        double startSeconds = rollout.seconds();
        write(number -> client.patchAsync(
                workspace.path(Resources.DEPLOYMENTS).named(StoredObjects.deploymentName(number)), PatchType.MERGE,
                StoredObjects.rollingUpdate()));
        await("Waiting for the rolling update", timeout, CHECK_INTERVAL,
                () -> rollout.updatedDeployments() == deployments, () -> "(" + rollout.updatedPods() + " new pods)");
        int unfinished = deployments - rollout.updatedDeployments();
        if (unfinished == 0) {
            figures.add(Figure.of("rolling update", rollout.seconds() - startSeconds, Figure.Unit.SECONDS));
            addUsage("rolling update", cpuMillis);
        } else {
            figures.add(Figure.of("Deployments that were not updated", unfinished, Figure.Unit.FAILURES));
            explain("The rolling update is not complete; --timeout raises the time limit");
        }
    }

    /** Says why a wait has failed. */
    private void explain(String ofTimeout) {
        progress.line(processes.exited() > 0 ? "A process of the cluster has exited" : ofTimeout);
    }

    private void addUsage(String phase, long startCpuMillis) {
        processes.processorTime(phase, processes.cpuMillis() - startCpuMillis, pods).ifPresent(figures::add);
        processes.memory(phase).ifPresent(figures::add);
    }

    /** Sends a request for each Deployment, and waits for the responses. */
    private void write(IntFunction<CompletableFuture<?>> request) throws InterruptedException {
        Requests writes = new Requests(WRITES_AT_A_TIME);
        try (writes) {
            for (int i = 0; i < deployments; i++) {
                int number = i;
                writes.send(() -> request.apply(number));
            }
        }
        writes.requireSuccess("writing a Deployment");
    }

    /** Returns whether the condition came to hold within the limit, and before a process of the cluster exited. */
    private boolean await(String title, Duration limit, Duration interval, BooleanSupplier condition,
            Supplier<String> detail) throws IOException, InterruptedException {
        return progress.step(title, step -> {
            long deadlineNanos = System.nanoTime() + limit.toNanos();
            long checksPerPoll = POLL_INTERVAL.dividedBy(interval);
            for (long check = 0; !condition.getAsBoolean(); check++) {
                if (System.nanoTime() - deadlineNanos > 0 || (check % checksPerPoll == 0 && processes.exited() > 0)) {
                    step.fail();
                    return false;
                }
                step.detail(detail.get());
                Thread.sleep(interval);
            }
            return true;
        });
    }
}
