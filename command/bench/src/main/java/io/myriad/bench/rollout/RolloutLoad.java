package io.myriad.bench.rollout;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import io.myriad.api.StatusException;
import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Report;
import io.myriad.bench.Requests;
import io.myriad.bench.Settings;
import io.myriad.bench.StoredObjects;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.bench.local.LocalCluster;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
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
 * share its cores with the cluster. A phase that fails or times out does not cost the figures of the others.
 */
public final class RolloutLoad {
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
    private final Optional<LocalCluster> local;
    private final RolloutProgress rollout;
    private final NodeReadiness nodes = new NodeReadiness();
    private final List<Figure> figures = new ArrayList<>();
    private long startCpuMillis;
    /** Whether the number of stored Events has stopped growing. Until then, queued ones may still be dropped. */
    private boolean eventsSettled;

    public RolloutLoad(Target target, Settings settings, Progress progress) {
        this.target = target;
        this.client = target.client();
        this.settings = settings;
        this.progress = progress;
        this.shape = Shape.parse(settings.text(Settings.SHAPE, Shape.MINIMAL.key()));
        this.deployments = settings.count(LoadOption.DEPLOYMENTS);
        this.pods = deployments * settings.count(LoadOption.REPLICAS);
        this.timeout = Duration.ofMillis(settings.get(LoadOption.TIMEOUT));
        this.processes = new ClusterProcesses(settings.processes(target.server()));
        this.local = LocalCluster.find(settings, target.server());
        this.rollout = new RolloutProgress(pods, System::nanoTime);
    }

    /** A part of the run, which adds its figures. */
    private interface Phase {
        void run() throws IOException, InterruptedException;
    }

    public RolloutResult run() throws IOException, InterruptedException {
        Workspace workspace = target.workspace();
        List<RolloutResult.Sample> series;
        try {
            series = measure(workspace);
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (!figures.isEmpty()) {
                progress.line("Figures so far:\n" + Report.of("", Load.ROLLOUT, figures).text(false));
            }
            throw e;
        } finally {
            if (!settings.isSet(Settings.KEEP)) {
                attempt("removing the objects", () -> remove(workspace));
            }
        }
        if (!settings.isSet(Settings.KEEP)) {
            attempt("removing the pods", () -> awaitRemoval(workspace));
        }
        return new RolloutResult(target.server().toString(), figures, series);
    }

    private void remove(Workspace workspace) throws InterruptedException {
        workspace.close();
        if (shape == Shape.PRODUCTION) {
            ProductionNodes.restore(client);
        }
    }

    /** Waits while the cluster's controllers delete the pods, which would slow down a run that follows. */
    private void awaitRemoval(Workspace workspace) throws IOException, InterruptedException {
        ApiPath namespace = ApiPath.of(Resources.NAMESPACES).named(workspace.name());
        if (!await("Removing the pods", REMOVAL_LIMIT, POLL_INTERVAL, () -> client.find(namespace) == null, () -> "")) {
            progress.line("The cluster is still deleting the namespace " + workspace.name());
        }
    }

    private List<RolloutResult.Sample> measure(Workspace workspace) throws IOException, InterruptedException {
        if (shape == Shape.PRODUCTION) {
            progress.step("Giving the simulated nodes images and zones", step -> {
                ProductionNodes.prepare(client, deployments);
                return true;
            });
        }
        try (InformerFactory informers = new InformerFactory(client, new CompositeMeterRegistry());
                DiskUsage disk = shape == Shape.PRODUCTION ? local.map(DiskUsage::new).orElse(null) : null) {
            watch(informers, workspace);
            ProductionNodes.size(client).ifPresent(figures::add);
            OptionalLong dropped = droppedEvents();
            List<RolloutResult.Sample> series = create(workspace);
            boolean complete = series.getLast().pods() >= pods;
            if (complete) {
                attempt("counting the Events", () -> awaitEvents(workspace, series.getLast().seconds()));
            }
            addDroppedEvents(dropped);
            if (complete && !settings.isSet(Settings.SKIP_UPDATE) && processes.exited() == 0) {
                attempt("rolling update", () -> update(workspace));
            }
            if (disk != null) {
                if (complete && processes.exited() == 0) {
                    shrink(disk);
                }
                figures.add(disk.peak());
            }
            figures.add(Figure.of("most nodes NotReady", nodes.mostNotReady(), Figure.Unit.COUNT));
            if (processes.exited() > 0) {
                figures.add(Figure.of("processes that exited", processes.exited(), Figure.Unit.FAILURES));
            }
            return series;
        }
    }

    private void attempt(String name, Phase phase) throws InterruptedException {
        try {
            phase.run();
        } catch (UserError | StatusException | TransportException | IOException e) {
            progress.line(name + " failed: " + Figure.reason(e));
            figures.add(Figure.failure(name, e));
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
        try (UserCreations user = new UserCreations(target, settings, workspace, shape, deployments);
                Applications applications = new Applications(client, workspace, shape, deployments,
                        settings.count(LoadOption.REPLICAS))) {
            user.warmUp();
            nodes.start();
            startCpuMillis = processes.cpuMillis();
            rollout.start();
            applications.start();
            user.start();
            CostPerPod cost = awaitPods(workspace, applications);
            List<RolloutResult.Sample> series = rollout.series();
            addReadiness(series);
            figures.add(Figure.of("most nodes NotReady, while pods start", nodes.mostNotReady(), Figure.Unit.COUNT));
            figures.addAll(cost.figures());
            figures.addAll(applications.failures());
            figures.addAll(user.finish());
            return series;
        }
    }

    private CostPerPod awaitPods(Workspace workspace, Applications applications)
            throws IOException, InterruptedException {
        CostPerPod cost = new CostPerPod();
        for (int tenth = 1; tenth <= CostPerPod.TENTHS; tenth++) {
            int end = CostPerPod.end(tenth, pods);
            BooleanSupplier reached = () -> rollout.wereAllReady() || rollout.readyPods() >= end;
            String title = "Waiting for " + end + " of " + pods + " pods in " + workspace.name();
            boolean ended = progress.step(title, step -> {
                poll(step, timeout.minusMillis(Math.round(1e3 * rollout.seconds())), CHECK_INTERVAL,
                        () -> reached.getAsBoolean() || rollout.readyPods() >= applications.expectedPods(),
                        () -> "(" + rollout.readyPods() + " ready)");
                CostPerPod.Mark mark = new CostPerPod.Mark(rollout.readyPods(), rollout.createdPods(),
                        processes.cpuMillis() - startCpuMillis);
                step.endAs(String.format(Locale.ROOT, "%,d pods ready and %,d created after %.0f s", mark.ready(),
                        mark.created(), rollout.seconds())
                        + processes.processorTime("", mark.cpuMillis(), Math.max(1, mark.ready()))
                                .map(time -> ", with " + time.text() + " of processor time each").orElse(""));
                if (!reached.getAsBoolean()) {
                    step.fail();
                    return false;
                }
                cost.add(mark);
                return true;
            });
            if (!ended) {
                break;
            }
        }
        return cost;
    }

    private void addReadiness(List<RolloutResult.Sample> series) {
        series.stream().filter(sample -> sample.pods() > 0).findFirst()
                .ifPresent(first -> figures.add(Figure.of("first pod ready", first.seconds(), Figure.Unit.SECONDS)));
        RolloutResult.Sample last = series.getLast();
        boolean complete = last.pods() >= pods;
        if (complete) {
            figures.add(Figure.of("all pods ready", last.seconds(), Figure.Unit.SECONDS));
        } else {
            figures.add(Figure.of("pods that did not become ready", pods - last.pods(), Figure.Unit.FAILURES));
            explain("Only " + last.pods() + " of " + pods + " pods are ready. The cluster needs controllers, "
                    + "a scheduler and room on its nodes; --timeout raises the time limit");
        }
        figures.add(Figure.of("pods", last.pods() / last.seconds(), Figure.Unit.PER_SECOND));
        if (last.pods() > 0) {
            addUsage(complete ? "all pods ready" : "when stopped", processes.cpuMillis() - startCpuMillis, last.pods());
        }
    }

    private void awaitEvents(Workspace workspace, double readySeconds) throws IOException, InterruptedException {
        AtomicLong cpuMillis = new AtomicLong(processes.cpuMillis());
        OptionalLong first = EventGrowth.count(client, workspace);
        if (first.isEmpty()) {
            progress.line("The server did not report the number of Events");
            return;
        }
        EventGrowth events = new EventGrowth(readySeconds, first.getAsLong());
        await("Waiting for the last Events", Duration.ofMillis(settings.get(LoadOption.SETTLE)), POLL_INTERVAL, () -> {
            OptionalLong count = EventGrowth.count(client, workspace);
            if (count.isPresent() && events.add(rollout.seconds(), count.getAsLong())) {
                cpuMillis.set(processes.cpuMillis());
            }
            return events.isSettled();
        }, () -> "");
        figures.addAll(events.figures());
        eventsSettled = events.isSettled();
        if (eventsSettled) {
            addUsage("last Event stored", cpuMillis.get() - startCpuMillis, pods);
        } else {
            addUsage("Events still arriving", processes.cpuMillis() - startCpuMillis, pods);
            explain("The number of Events may still be growing; --settle raises the time limit");
        }
    }

    private OptionalLong droppedEvents() {
        return local.map(LocalCluster::droppedEvents).orElse(OptionalLong.empty());
    }

    /**
     * Waits while the number of dropped Events grows, as it does until the queues are empty if the server rejects them.
     * Returns false at the time limit.
     */
    private boolean awaitDrops(long first) throws IOException, InterruptedException {
        EventGrowth drops = new EventGrowth(rollout.seconds(), first);
        return await("Counting the dropped Events", Duration.ofMillis(settings.get(LoadOption.SETTLE)), POLL_INTERVAL,
                () -> {
                    droppedEvents().ifPresent(count -> drops.add(rollout.seconds(), count));
                    return drops.isSettled();
                }, () -> "");
    }

    private void addDroppedEvents(OptionalLong before) throws IOException, InterruptedException {
        OptionalLong first = droppedEvents();
        boolean growing = !eventsSettled
                || (first.isPresent() && !first.equals(before) && !awaitDrops(first.getAsLong()));
        OptionalLong now = droppedEvents();
        // The counters of a process that has exited are lost.
        if (before.isPresent() && now.isPresent() && processes.exited() == 0) {
            figures.add(
                    Figure.of(growing ? "Events dropped so far" : "Events dropped",
                            (double) (now.getAsLong() - before.getAsLong()), Figure.Unit.OBJECTS));
        } else {
            progress.line("The number of dropped Events is unknown; it needs the metrics of a local Myriad cluster");
        }
    }

    /** The figures of the steps that do not end within the limit are missing, as is that of a late last Event. */
    private void shrink(DiskUsage disk) throws InterruptedException {
        try {
            progress.step("Compacting and defragmenting the store", step -> {
                disk.shrink(client, Duration.ofMillis(settings.get(LoadOption.COMPACTION)), figures::add);
                return true;
            });
        } catch (StatusException | TransportException | IOException e) {
            progress.line("The store has not finished (" + Figure.reason(e) + "); --compaction raises the time limit");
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
            addUsage("rolling update", processes.cpuMillis() - cpuMillis, pods);
        } else {
            figures.add(Figure.of("Deployments that were not updated", unfinished, Figure.Unit.FAILURES));
            explain("The rolling update is not complete; --timeout raises the time limit");
        }
    }

    /** Says why a wait has failed. */
    private void explain(String ofTimeout) {
        progress.line(processes.exited() > 0 ? "A process of the cluster has exited" : ofTimeout);
    }

    private void addUsage(String phase, long cpuMillis, int readyPods) {
        processes.processorTime(phase, cpuMillis, readyPods).ifPresent(figures::add);
        processes.memory(phase).ifPresent(figures::add);
    }

    /** Sends a request for each Deployment, and waits for the responses. */
    private void write(IntFunction<CompletableFuture<?>> request) throws InterruptedException {
        Requests writes = new Requests(Applications.AT_A_TIME);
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
        return progress.step(title, step -> poll(step, limit, interval, condition, detail));
    }

    private boolean poll(Progress.Step step, Duration limit, Duration interval, BooleanSupplier condition,
            Supplier<String> detail) throws InterruptedException {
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
    }
}
