package io.myriad.bench.upgrade;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;

import io.myriad.api.StatusException;
import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.FillLoad;
import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.ObjectCount;
import io.myriad.bench.PeakMemory;
import io.myriad.bench.Report;
import io.myriad.bench.Requests;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.bench.clients.Bystanders;
import io.myriad.bench.clients.LeaderTerms;
import io.myriad.bench.rollout.Cleanup;
import io.myriad.bench.rollout.Shape;
import io.myriad.bench.rollout.Workloads;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Fills one cluster and replaces its processes. A phase that fails still reports what the clients have seen. */
final class UpgradeRun {
    private static final List<ServiceKind> ELECTED = List.of(ServiceKind.CONTROLLER, ServiceKind.SCHEDULER);

    private static final int CONFIG_MAPS_PER_ROUND = 20_000;

    private final Target target;
    private final Settings settings;
    private final Replacer replacer;
    private final Progress progress;
    private final Duration limit;
    private final boolean kill;
    /** A comparison has only stores and API servers, so its pods are merely stored. */
    private final boolean runsPods;
    private final List<Figure> report = new ArrayList<>();

    UpgradeRun(Target target, Settings settings, Replacer replacer, Progress progress) {
        this.target = target;
        this.settings = settings;
        this.replacer = replacer;
        this.progress = progress;
        this.limit = Duration.ofMillis(settings.get(LoadOption.TIMEOUT));
        this.kill = settings.isSet(Settings.KILL);
        this.runsPods = !settings.has(Settings.ETCD);
    }

    List<Figure> run() throws IOException, InterruptedException {
        Shape shape = Shape.parse(settings.text(Settings.SHAPE, Shape.MINIMAL.key()));
        int pods = settings.count(LoadOption.PODS);
        List<Workspace> workspaces = new ArrayList<>();
        try {
            workspaces.add(target.workspace());
            workspaces.add(target.workspace());
            try (Workloads workloads = Workloads.of(target.client(), workspaces.getFirst(), shape, pods);
                    Bystanders clients = new Bystanders(target, workspaces.getLast(), settings.count(LoadOption.RATE),
                            runsPods, progress);
                    PeakMemory memory = new PeakMemory(replacer::processes)) {
                progress.step("Preparing the nodes and the clients", _ -> {
                    workloads.prepareNodes();
                    clients.start(0, limit);
                    return true;
                });
                Workspace workspace = workspaces.getFirst();
                if (pods == 0 || new Phase(clients, workloads, workspace, false).run("fill")) {
                    new Phase(clients, workloads, workspace, true).run(kill ? "kills" : "upgrade");
                }
                if (runsPods) {
                    report.add(memory.peak());
                }
            }
        } finally {
            if (!settings.isSet(Settings.KEEP)) {
                Cleanup.of(target.client(), workspaces, shape != Shape.MINIMAL && pods > 0).ifPresent(report::add);
            }
        }
        return report;
    }

    /** The fill, or the replacement of the processes. */
    private final class Phase implements Replacer.Observer {
        private final Bystanders clients;
        private final Workloads workloads;
        private final Workspace workspace;
        private final boolean replaces;
        private final List<Figure> figures = new ArrayList<>();
        private final Map<ServiceKind, Long> planned = new EnumMap<>(ServiceKind.class);
        /** The store's term before its leader was killed. Electing the next one may take several terms. */
        private OptionalLong termBeforeKill = OptionalLong.empty();

        Phase(Bystanders clients, Workloads workloads, Workspace workspace, boolean replaces) {
            this.workspace = workspace;
            this.clients = clients;
            this.workloads = workloads;
            this.replaces = replaces;
        }

        /** Adds the phase's figures to the report, and returns whether it was completed. */
        boolean run(String name) throws IOException, InterruptedException {
            OptionalLong term = replacer.storeTerm();
            OptionalLong crashes = replacer.crashes();
            OptionalLong expired = replacer.expiredWatches();
            boolean completed = true;
            try {
                if (replaces) {
                    replace();
                } else {
                    fill();
                }
            } catch (UserError | StatusException | TransportException | IOException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                completed = false;
                progress.line(name + " failed: " + e.getMessage());
                report.add(Figure.failure(name, e));
            }
            figures.addAll(clients.take(!(replaces && kill)));
            addUnplanned(ServiceKind.STORE, growth(term, replacer.storeTerm()));
            if (runsPods) {
                addCount("expired watches of all clients", growth(expired, replacer.expiredWatches()),
                        replaces && kill ? Figure.Unit.COUNT : Figure.Unit.FAILURES);
                ELECTED.forEach(this::addLeaders);
                addCount("processes that exited by themselves", growth(crashes, replacer.crashes()));
            }
            if (completed && settings.count(LoadOption.TOTAL) > 0) {
                addCount("objects afterwards", objectsIfKnown(), Figure.Unit.OBJECTS);
                addCount("Events among them", ObjectCount.of(target.client(), ApiPath.of(Resources.EVENTS)),
                        Figure.Unit.OBJECTS);
            }
            figures.forEach(
                    figure -> report.add(Figure.of(name + ", " + figure.name(), figure.value(), figure.unit())));
            if (!replaces && completed) {
                progress.line(Report.of("", Load.UPGRADE, report).table());
            }
            return completed;
        }

        private void fill() throws IOException, InterruptedException {
            if (runsPods) {
                ClusterProcesses processes = replacer.processes();
                long cpuMillis = processes.cpuMillis();
                figures.add(Figure.of("all pods ready", workloads.fill(limit, progress), Figure.Unit.SECONDS));
                String cost = "processor time per pod";
                figures.add(processes.figure(cost,
                        (double) (processes.cpuMillis() - cpuMillis) / settings.count(LoadOption.PODS),
                        Figure.Unit.MILLIS).orElse(Figure.unknown(cost)));
                if (settings.count(LoadOption.TOTAL) > 0) {
                    addConfigMaps(settings.count(LoadOption.TOTAL));
                }
            } else {
                figures.addAll(progress.step("Storing the objects",
                        step -> new FillLoad().run(target, settings.of(Load.FILL), step)));
            }
        }

        /** Counts again after each round, since Events may arrive, expire or give way meanwhile. */
        private void addConfigMaps(int total) throws IOException, InterruptedException {
            progress.step("Adding ConfigMaps", step -> {
                int added = 0;
                for (long missing = total - objects(); missing > 0; missing = total - objects()) {
                    step.detail(missing + " objects are missing");
                    List<Integer> numbers = IntStream
                            .range(added, added + (int) Math.min(missing, CONFIG_MAPS_PER_ROUND))
                            .boxed().toList();
                    Requests.sendAll(FillLoad.WRITES_AT_A_TIME, "creating a ConfigMap", numbers,
                            number -> workspace.create(target.client(), Resources.CONFIG_MAPS,
                                    workspace.objects().configMap(number, 0)));
                    added += numbers.size();
                }
                return true;
            });
        }

        private OptionalLong objectsIfKnown() {
            try {
                return ObjectCount.ofCluster(target.client());
            } catch (StatusException | TransportException e) {
                progress.line("Counting the objects failed: " + e.getMessage());
                return OptionalLong.empty();
            }
        }

        private long objects() {
            return ObjectCount.ofCluster(target.client())
                    .orElseThrow(() -> new UserError("the API server does not report the number of its objects"));
        }

        private void replace() throws IOException, InterruptedException {
            long startNanos = System.nanoTime();
            replacer.replaceAll(this);
            figures.add(
                    Figure.of("all processes replaced", (System.nanoTime() - startNanos) / 1e9, Figure.Unit.SECONDS));
            if (replacer instanceof CommandReplacer) {
                figures.add(Figure.unknown("each process ready"));
            }
            progress.step("Watching for late effects", _ -> {
                Thread.sleep(settings.get(LoadOption.LINGER));
                return true;
            });
            if (kill && !progress.step("Waiting for the rolling update",
                    _ -> Waiting.until(limit, workloads::isUpdated))) {
                throw new UserError("the rolling update is not complete; --timeout raises the time limit");
            }
        }

        @Override
        public void replacing(ServiceKind kind, boolean leads) throws InterruptedException {
            if (kind == ServiceKind.HOLLOW_NODES) {
                clients.pods().suspend(); // no pod can start while all kubelets are down
            }
            if (kill) {
                workloads.keepUpdating();
            }
            if (leads && kill && kind == ServiceKind.STORE) {
                termBeforeKill = replacer.storeTerm();
            } else if (leads) {
                planned.merge(kind, 1L, Long::sum);
                if (!kill && ELECTED.contains(kind)) {
                    clients.pods().expectHandover(kind);
                }
            }
        }

        @Override
        public void replaced(String outcome, Duration time) {
            clients.pods().resume();
            figures.add(Figure.of(outcome, time.toMillis() / 1e3, Figure.Unit.SECONDS));
            if (termBeforeKill.isPresent()) {
                planned.merge(ServiceKind.STORE, growth(termBeforeKill, replacer.storeTerm()).orElse(1), Long::sum);
                termBeforeKill = OptionalLong.empty();
            }
        }

        private void addLeaders(ServiceKind kind) {
            LeaderTerms terms = clients.pods().terms(kind);
            if (replaces && replacer instanceof CommandReplacer) {
                terms.changes().ifPresent(changes -> figures
                        .add(Figure.of("changes of leader, " + kind.key(), (double) changes, Figure.Unit.COUNT)));
                addUnplanned(kind, OptionalLong.empty());
            } else {
                addUnplanned(kind, terms.changes());
            }
            if (replaces) {
                String name = "pause at handover, " + kind.key();
                figures.add(terms.pausesNanos().stream().max(Long::compare)
                        .map(nanos -> Figure.of(name, nanos / 1e9, Figure.Unit.SECONDS)).orElse(Figure.unknown(name)));
            }
            terms.startPhase();
        }

        private void addUnplanned(ServiceKind kind, OptionalLong changes) {
            addCount("unplanned changes of leader, " + kind.key(),
                    growth(OptionalLong.of(planned.getOrDefault(kind, 0L)), changes));
        }

        private void addCount(String name, OptionalLong count) {
            addCount(name, count, Figure.Unit.FAILURES);
        }

        private void addCount(String name, OptionalLong count, Figure.Unit unit) {
            figures.add(count.isPresent()
                    ? Figure.of(name, (double) count.getAsLong(), unit)
                    : Figure.unknown(name));
        }
    }

    private static OptionalLong growth(OptionalLong before, OptionalLong after) {
        return before.isPresent() && after.isPresent()
                ? OptionalLong.of(Math.max(0, after.getAsLong() - before.getAsLong()))
                : OptionalLong.empty();
    }
}
