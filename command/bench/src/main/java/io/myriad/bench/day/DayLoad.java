package io.myriad.bench.day;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.Kubectl;
import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.LoadResult;
import io.myriad.bench.PeakMemory;
import io.myriad.bench.Report;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.bench.clients.Bystanders;
import io.myriad.bench.local.LocalCluster;
import io.myriad.bench.rollout.Cleanup;
import io.myriad.bench.rollout.Company;
import io.myriad.bench.rollout.DiskUsage;
import io.myriad.bench.rollout.ProductionNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.lifecycle.Lifecycle;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Fills a cluster with a {@link Company}, and runs the steps of a working day. The first step that fails ends the run. */
public final class DayLoad {
    private static final int DESCRIBED_NODES = 10;
    /** Each check for deleted objects lists thousands of them. */
    private static final Duration LIST_INTERVAL = Duration.ofSeconds(2);

    private final Target target;
    private final ApiClient client;
    private final Settings settings;
    private final Progress progress;
    private final Duration limit;
    private final ClusterProcesses processes;
    private final Optional<LocalCluster> local;
    private final List<Figure> report = new ArrayList<>();

    private interface Step {
        /** Returns the step's own figures. */
        List<Figure> run() throws IOException, InterruptedException;
    }

    public DayLoad(Target target, Settings settings, Progress progress) {
        this.target = target;
        this.client = target.client();
        this.settings = settings;
        this.progress = progress;
        this.limit = Duration.ofMillis(settings.get(LoadOption.TIMEOUT));
        this.processes = new ClusterProcesses(settings.processes(target.server()));
        this.local = LocalCluster.find(settings, target.server());
    }

    public LoadResult run() throws IOException, InterruptedException {
        List<Workspace> workspaces = new ArrayList<>();
        try (PeakMemory memory = new PeakMemory(() -> processes);
                DiskUsage disk = local.map(DiskUsage::new).orElse(null)) {
            workspaces.add(target.workspace());
            workspaces.add(target.workspace());
            boolean completed = runSteps(workspaces.getFirst(), workspaces.getLast());
            report.add(memory.peak());
            if (completed) {
                run("stop and start", () -> restart(workspaces.getLast()), List::of);
            }
            report.add(disk == null ? Figure.unknown("disk space, peak") : disk.peak());
        } finally {
            if (!settings.isSet(Settings.KEEP)) {
                Cleanup.of(client, workspaces, true).ifPresent(report::add);
            }
        }
        return new LoadResult(Load.DAY, target.server().toString(), report);
    }

    private boolean runSteps(Workspace ofCompany, Workspace ofClients) throws IOException, InterruptedException {
        try (Company company = new Company(client, ofCompany, settings.count(LoadOption.TEAMS));
                Bystanders clients = new Bystanders(target, ofClients, settings.count(LoadOption.RATE), true,
                        progress)) {
            progress.step("Preparing the nodes and the clients", _ -> {
                company.prepareNodes();
                // In a comparison, kwokctl returns before its nodes are ready.
                clients.start(settings.has(Settings.RESULT) ? settings.count(LoadOption.NODES) : 0, limit);
                return true;
            });
            Step noticed = () -> clients.take(true);
            return run("fill", () -> fill(company), noticed) && run("idle", this::idle, noticed)
                    && run("describe node", this::describe, noticed) && runOutage(company, clients, noticed)
                    && run("update", () -> update(company), noticed) && run("deletion", () -> delete(company), noticed);
        }
    }

    /** Adds the figures of a step and what the clients have noticed, and returns whether the step was completed. */
    private boolean run(String name, Step step, Step noticed) throws IOException, InterruptedException {
        progress.line("Step: " + name);
        List<Figure> figures = new ArrayList<>();
        boolean completed = true;
        try {
            figures.addAll(step.run());
        } catch (UserError | StatusException | TransportException | IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            completed = false;
            figures.add(Figure.failure("step", e));
        }
        figures.addAll(noticed.run());
        figures.replaceAll(figure -> Figure.of(name + ", " + figure.name(), figure.value(), figure.unit()));
        progress.line(Report.of("", Load.DAY, figures).table());
        report.addAll(figures);
        return completed;
    }

    private List<Figure> fill(Company company) throws InterruptedException {
        long cpuMillis = processes.cpuMillis();
        double seconds = company.fill(limit, progress);
        return List.of(Figure.of("pods", company.readyPods(), Figure.Unit.OBJECTS),
                Figure.of("all pods ready", seconds, Figure.Unit.SECONDS),
                usage("processor time per pod", (double) (processes.cpuMillis() - cpuMillis) / company.readyPods(),
                        Figure.Unit.MILLIS));
    }

    private List<Figure> idle() throws InterruptedException {
        long cpuMillis = processes.cpuMillis();
        long startNanos = System.nanoTime();
        Thread.sleep(settings.get(LoadOption.DURATION));
        return List.of(usage("cores", (double) (processes.cpuMillis() - cpuMillis) / 1e3 / seconds(startNanos),
                Figure.Unit.COUNT));
    }

    private Figure usage(String name, double value, Figure.Unit unit) {
        return processes.figure(name, value, unit).orElse(Figure.unknown(name));
    }

    private List<Figure> describe() throws IOException, InterruptedException {
        if (!settings.has(Settings.KUBECTL)) {
            progress.line("kubectl was not found; name it with --kubectl FILE");
            return List.of(Figure.unknown("first call"), Figure.unknown("slowest call"));
        }
        Kubectl kubectl = new Kubectl(settings.file(Settings.KUBECTL), target);
        kubectl.run("api-resources"); // fills kubectl's discovery cache, as any earlier command has done for a user
        List<Double> times = new ArrayList<>();
        for (ApiObject node : client.list(ApiPath.of(Resources.NODES), Selection.METADATA, DESCRIBED_NODES, "")
                .items()) {
            long startNanos = System.nanoTime();
            kubectl.run("describe", "node", node.name());
            times.add(seconds(startNanos));
        }
        return List.of(Figure.of("first call", times.getFirst(), Figure.Unit.SECONDS),
                Figure.of("slowest call", Collections.max(times), Figure.Unit.SECONDS));
    }

    private boolean runOutage(Company company, Bystanders clients, Step noticed)
            throws IOException, InterruptedException {
        ZoneOutage outage = ZoneOutage.plan(client).orElse(null);
        if (outage == null) {
            progress.line("No zone fails, since the cluster does not have simulated nodes in two zones");
            report.add(Figure.unknown("zone returns, all workloads ready"));
            return true;
        }
        // A pod that is bound to a silent node cannot start.
        clients.pods().selectNodes(Map.of(ProductionNodes.ZONE_LABEL, outage.healthyZone()));
        clients.pods().suspend();
        clients.pods().resume();
        clients.nodes().expectFailures(outage.nodes());
        boolean failed = false;
        try {
            failed = run("zone fails", () -> fail(outage, clients), noticed);
        } finally {
            if (!failed) {
                outage.end();
            }
        }
        return failed && run("zone returns", () -> recover(outage, company, clients), noticed);
    }

    private List<Figure> fail(ZoneOutage outage, Bystanders clients) throws InterruptedException {
        long startNanos = System.nanoTime();
        outage.begin();
        await(() -> clients.nodes().notReady() >= outage.nodes().size(),
                () -> clients.nodes().notReady() + " of " + outage.nodes().size() + " nodes are NotReady");
        Figure detected = Figure.of("all of its nodes NotReady", seconds(startNanos), Figure.Unit.SECONDS);
        Thread.sleep(settings.get(LoadOption.LINGER));
        return List.of(detected);
    }

    private List<Figure> recover(ZoneOutage outage, Company company, Bystanders clients) throws InterruptedException {
        long startNanos = System.nanoTime();
        outage.end();
        await(() -> clients.nodes().notReady() == 0 && company.isReady(), company::describe);
        clients.nodes().expectFailures(Set.of());
        clients.pods().selectNodes(Map.of());
        return List.of(Figure.of("all workloads ready", seconds(startNanos), Figure.Unit.SECONDS));
    }

    private List<Figure> update(Company company) throws InterruptedException {
        long startNanos = System.nanoTime();
        company.updateTenth();
        await(company::isUpdated, company::describe);
        return List.of(Figure.of("a tenth of the teams updated", seconds(startNanos), Figure.Unit.SECONDS));
    }

    private List<Figure> delete(Company company) throws InterruptedException {
        long startNanos = System.nanoTime();
        company.deleteTenth();
        if (!Waiting.until(limit, LIST_INTERVAL, () -> company.remainingNamespaces() == 0)) {
            throw timeout(company.remainingNamespaces() + " namespaces are still terminating");
        }
        Figure deleted = Figure.of("a tenth of the teams deleted", seconds(startNanos), Figure.Unit.SECONDS);
        Waiting.until(Duration.ofMillis(settings.get(LoadOption.LINGER)), LIST_INTERVAL,
                () -> company.leftovers() == 0);
        return List.of(deleted, Figure.of("volumes and cluster IPs left behind", (double) company.leftovers(),
                Figure.Unit.FAILURES));
    }

    /** Stops the processes and starts them with the same command lines, so that an earlier release stays that release. */
    private List<Figure> restart(Workspace workspace) throws IOException, InterruptedException {
        if (local.isEmpty()) {
            return List.of(Figure.unknown("until a new pod runs"));
        }
        Cluster cluster = local.get().cluster();
        long startNanos = System.nanoTime();
        cluster.directory().supervisor().stop(cluster.stopOrder(), Lifecycle.STOP_GRACE);
        cluster.directory().supervisor().start();
        ObjectNode replicaSet = workspace.objects().deployment(Integer.MAX_VALUE, 1).put("kind", "ReplicaSet");
        await(() -> isReady(workspace, replicaSet), () -> "no new pod runs");
        return List.of(Figure.of("until a new pod runs", seconds(startNanos), Figure.Unit.SECONDS));
    }

    /** Creates a ReplicaSet unless it exists, and returns whether its pod is ready. The server may still be down. */
    private boolean isReady(Workspace workspace, ObjectNode replicaSet) {
        ApiPath sets = workspace.path(Resources.REPLICA_SETS);
        try {
            ObjectNode stored = client.find(sets.named(replicaSet.path("metadata").path("name").asString()));
            if (stored == null) {
                client.create(sets, replicaSet);
            }
            return stored != null && stored.path("status").path("readyReplicas").asInt(0) > 0;
        } catch (StatusException | TransportException e) {
            return false;
        }
    }

    private void await(BooleanSupplier condition, Supplier<String> state) throws InterruptedException {
        if (!Waiting.until(limit, condition)) {
            throw timeout(state.get());
        }
    }

    private static UserError timeout(String state) {
        return new UserError(state + "; --timeout raises the time limit");
    }

    private static double seconds(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
