package io.myriad.bench.storm;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.LoadOption;
import io.myriad.bench.ServerUsage;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.bench.clients.Bystanders;
import io.myriad.bench.clients.LeaderTerms;
import io.myriad.bench.clients.StrictRequests;
import io.myriad.bench.local.LocalCluster;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.terminal.Progress;

/** The users beside a storm: another team with the storm's priority level, an administrator, nodes and leaders. */
final class Witnesses implements AutoCloseable {
    private static final Duration ADMINISTRATOR_INTERVAL = Duration.ofMillis(500);
    private static final Duration ADMINISTRATOR_TIMEOUT = Duration.ofSeconds(30);
    /** The controllers decide about the grace period at this interval. */
    private static final Duration MONITOR_PERIOD = Duration.ofSeconds(5);
    private static final String LATE_HEARTBEATS = "myriad_node_heartbeats_late";

    private final Target target;
    private final Settings settings;
    private final Optional<LocalCluster> local;
    private final Accounts account;
    private final Target team;
    private final Bystanders bystanders;

    Witnesses(Target target, Workspace workspace, Settings settings, Progress progress) {
        this.target = target;
        this.settings = settings;
        this.local = LocalCluster.find(settings, target.server());
        this.account = new Accounts(target.client(), workspace, List.of(Resources.NODES, Resources.LEASES),
                List.of(Resources.CONFIG_MAPS, Resources.REPLICA_SETS, Resources.PODS, Resources.SERVICE_ACCOUNTS));
        this.team = target.as(account.create(1).getFirst());
        this.bystanders = new Bystanders(team, workspace, settings.count(LoadOption.RATE), true, progress);
    }

    void start(Duration limit) throws InterruptedException {
        // The nodes of a comparison's new cluster may still be starting.
        bystanders.start(settings.has(Settings.RESULT) ? settings.count(LoadOption.NODES) : 0, limit);
    }

    /** Returns the experience of the team, the nodes and the leaders since the last call. */
    List<Figure> take() throws InterruptedException {
        List<Figure> figures = new ArrayList<>(bystanders.takeWithObjectives());
        for (ServiceKind kind : List.of(ServiceKind.CONTROLLER, ServiceKind.SCHEDULER)) {
            LeaderTerms terms = bystanders.pods().terms(kind);
            terms.changes().ifPresent(changes -> figures
                    .add(Figure.of("changes of leader, " + kind.key(), (double) changes, Figure.Unit.FAILURES)));
            terms.startPhase();
        }
        return figures;
    }

    /** Begins a phase, which {@link #take} must precede. */
    Phase begin() {
        return new Phase();
    }

    /** A time in which an administrator keeps asking, and the servers' CPU time is measured. */
    final class Phase {
        private final long startNanos = System.nanoTime();
        private final Map<String, Long> cpuMillis = cpuMillis();
        private final List<Optional<Boolean>> extended = new CopyOnWriteArrayList<>();
        private final Repeated monitor = new Repeated(MONITOR_PERIOD, _ -> extended.add(isGraceExtended()));
        private final Repeated administrator = new Repeated(ADMINISTRATOR_INTERVAL, _ -> {
            try (ApiClient client = target.connectWithoutRetries(ADMINISTRATOR_TIMEOUT)) {
                StrictRequests.sendOnce(client,
                        ApiRequest.of("GET", ApiPath.of(Resources.NAMESPACES).named("default").text()));
            }
        });

        List<Figure> end() throws InterruptedException {
            double millis = (double) (System.nanoTime() - startNanos) / 1e6;
            Map<String, Long> used = cpuMillis();
            administrator.close();
            monitor.close();
            List<Figure> figures = take();
            figures.addAll(administrator.figures("administrator on a new connection"));
            String name = "samples with an extended grace period of nodes";
            long samples = extended.stream().filter(Optional.of(true)::equals).count();
            figures.add(samples == 0 && extended.contains(Optional.<Boolean>empty())
                    ? Figure.unknown(name)
                    : Figure.of(name, (double) samples, Figure.Unit.FAILURES));
            boolean exited = new ClusterProcesses(settings.processes(target.server())).exited() > 0;
            used.forEach((process, total) -> {
                long before = cpuMillis.getOrDefault(process, 0L);
                figures.add(total == 0 || exited
                        ? Figure.unknown("CPU of " + process)
                        : Figure.of("CPU of " + process, 100.0 * (double) (total - before) / millis,
                                Figure.Unit.PERCENT));
            });
            return figures;
        }
    }

    /** Returns the CPU time of each local API server and of the other processes together, or else of the server. */
    private Map<String, Long> cpuMillis() {
        Map<String, Long> used = new LinkedHashMap<>();
        settings.processNames(target.server())
                .forEach((pid, name) -> used.merge(
                        name.startsWith(ServiceKind.APISERVER.key()) ? name : "the other processes",
                        new ClusterProcesses(List.of(pid)).cpuMillis(), Long::sum));
        if (used.size() <= 1) {
            return Map.of("the server", target.usage().map(usage -> (long) (usage.cpuSeconds() * 1e3)).orElse(0L));
        }
        return used;
    }

    /** Returns nothing unless the controllers run on this machine, and respond. */
    private Optional<Boolean> isGraceExtended() {
        if (local.isEmpty()) {
            return Optional.empty();
        }
        try {
            double sum = 0;
            for (Component controller : local.get().cluster().components(ServiceKind.CONTROLLER).toList()) {
                sum += ServerUsage.sum(local.get().metrics(controller), LATE_HEARTBEATS);
            }
            return Optional.of(sum > 0);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws InterruptedException {
        try (account; team) {
            bystanders.close();
        }
    }
}
