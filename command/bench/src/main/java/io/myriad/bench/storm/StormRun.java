package io.myriad.bench.storm;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import io.myriad.api.GroupVersionResource;
import io.myriad.bench.Figure;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.bench.local.LocalCluster;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.terminal.Progress;

/** One storm: a few clients for comparison, then all of them, then the time after. */
final class StormRun {
    /** The number of clients whose rate of responses shows the capacity of the servers. */
    private static final int FEW_CLIENTS = 4;
    /** The phases before and after the storm last this fraction of it. */
    private static final int SHORT_PHASE_DIVISOR = 6;
    /** The time in which the last change can reach the watches. */
    private static final Duration DELIVERY_TIME = Duration.ofSeconds(2);
    /** The least part of the few clients' rate that the storm has to get. */
    private static final double MIN_RATIO = 0.5;

    /** @param clients the default number of clients, or {@link Storm#ONE_PER_NODE} */
    record Plan(String name, Agent agent, int clients, Optional<Webhook.Installer> webhook) {}

    private final Target target;
    private final Settings settings;
    private final Witnesses witnesses;
    private final Progress progress;
    private final Plan plan;
    private final String name;
    private final Agent agent;
    private final Duration duration;
    private final Consumer<Figure> figures;

    StormRun(Target target, Settings settings, Witnesses witnesses, Progress progress, Plan plan,
            Consumer<Figure> figures) {
        this.target = target;
        this.settings = settings;
        this.witnesses = witnesses;
        this.progress = progress;
        this.plan = plan;
        this.name = plan.name;
        this.agent = plan.agent;
        this.figures = figures;
        this.duration = Duration.ofMillis(settings.get(LoadOption.DURATION));
    }

    void run() throws IOException, InterruptedException {
        int clients = settings.count(LoadOption.CLIENTS) == 0 ? plan.clients : settings.count(LoadOption.CLIENTS);
        List<String> nodes = Lists.all(target.client(), ApiPath.of(Resources.NODES), Selection.METADATA,
                node -> node.name());
        int copies = clients == Storm.ONE_PER_NODE ? Math.max(1, nodes.size()) : clients;
        try (Workspace workspace = target.workspace();
                Accounts accounts = new Accounts(target.client(), workspace, resources(false), resources(true))) {
            Swarm.Order all = new Swarm.Order(settings.files(Settings.KUBECONFIG).stream().map(Path::toString).toList(),
                    servers(),
                    accounts.create(Math.min(agent.accounts(), copies)), nodes, workspace.name(), agent.source(),
                    copies, duration.toMillis() / 2 / agent.waves(),
                    target.client().list(ApiPath.of(Resources.NAMESPACES), Selection.METADATA, 1, "").resourceVersion(),
                    0);
            progress.line(name + ": the clients are system:serviceaccount:" + workspace.name() + ":agent-0"
                    + (all.tokens().size() > 1 ? " and others" : ""));
            Optional<Double> capacity = agent.isUnpaced() && copies > FEW_CLIENTS
                    ? Optional.of(progress.step(name + ": " + FEW_CLIENTS + " clients", _ -> capacity(all)))
                    : Optional.empty();
            try (Webhook webhook = plan.webhook.isEmpty()
                    ? null
                    : progress.step(name + ": installing a webhook",
                            _ -> plan.webhook.get().install(target, workspace, settings))) {
                progress.step(name + ": " + copies + " clients", _ -> storm(all, capacity));
                if (webhook != null) {
                    add("", webhook.figures());
                }
            }
            progress.step(name + ": afterwards", _ -> {
                Thread.sleep(settings.get(LoadOption.LINGER));
                List<Figure> late = witnesses.take().stream()
                        .filter(figure -> figure.unit() == Figure.Unit.FAILURES && figure.value() > 0).toList();
                add("recovery", late);
                Witnesses.Phase after = witnesses.begin();
                Thread.sleep(duration.dividedBy(SHORT_PHASE_DIVISOR));
                return add("afterwards", after.end());
            });
        }
    }

    /** Like pods, the clients of a local cluster bypass its load balancer, which needs two file descriptors for each. */
    private List<String> servers() {
        return LocalCluster.find(settings, target.server()).map(local -> local.cluster().apiServerUrls())
                .orElse(List.of(target.server().toString()));
    }

    private List<GroupVersionResource> resources(boolean written) {
        return agent.requests().stream()
                .filter(request -> request.verb().writes() == written && request.path().isEmpty())
                .map(AgentRequest::resource).distinct().toList();
    }

    private boolean add(String phase, List<Figure> measured) {
        measured.forEach(figure -> figures.accept(new Figure(
                name + (phase.isEmpty() ? "" : ", " + phase) + ", " + figure.name(), figure.value(), figure.unit(),
                figure.level())));
        return true;
    }

    private SwarmProcess newSwarm() throws IOException {
        return new SwarmProcess(new JavaCommand(Path.of(System.getProperty("java.home"), "bin", "java"),
                settings.file(Settings.BUILD)));
    }

    /** Returns the complete responses per second that a few clients get. */
    private double capacity(Swarm.Order all) throws IOException, InterruptedException {
        try (SwarmProcess swarm = newSwarm()) {
            swarm.start(all.few(FEW_CLIENTS));
            long startNanos = System.nanoTime();
            Thread.sleep(duration.dividedBy(SHORT_PHASE_DIVISOR));
            return (double) swarm.stop().complete() / secondsSince(startNanos);
        }
    }

    private static double secondsSince(long startNanos) {
        return (double) (System.nanoTime() - startNanos) / 1e9;
    }

    private boolean storm(Swarm.Order order, Optional<Double> capacity) throws IOException, InterruptedException {
        add("before", witnesses.take().stream()
                .filter(figure -> figure.unit() == Figure.Unit.FAILURES && figure.value() > 0).toList());
        Witnesses.Phase during = witnesses.begin();
        Swarm.Tally tally;
        double seconds;
        try (SwarmProcess swarm = newSwarm()) {
            long orderedNanos = System.nanoTime();
            swarm.start(order);
            if (agent.requests().stream().anyMatch(AgentRequest::staysOpen)) {
                add("", List.of(Figure.of("initial events of all watches", secondsSince(orderedNanos),
                        Figure.Unit.SECONDS)));
            }
            long startNanos = System.nanoTime();
            Copy administrator = new Copy(0, "", order.namespace());
            Optional<Repeated> change = agent.change()
                    .map(write -> new Repeated(write.every(),
                            count -> administrator.send(target.client(), write, count)));
            try (Repeated _ = change.orElse(null)) {
                Thread.sleep(duration);
            }
            Thread.sleep(change.map(_ -> DELIVERY_TIME).orElse(Duration.ZERO));
            tally = swarm.stop();
            seconds = secondsSince(startNanos);
            if (change.isPresent()) {
                add("storm", change.get().figures("change"));
                add("storm", List.of(Figure.of("events per client and change",
                        (double) tally.events() / order.copies() / (double) change.get().count(), Figure.Unit.FACTOR)));
            }
        }
        add("", during.end());
        return add("storm", results(tally, seconds, capacity));
    }

    private List<Figure> results(Swarm.Tally tally, double seconds, Optional<Double> capacity) {
        double rate = (double) tally.complete() / seconds;
        List<Figure> results = new ArrayList<>(List.of(Figure.of("complete responses", rate, Figure.Unit.PER_SECOND),
                Figure.of("rejections with 429", (double) tally.rejected(), Figure.Unit.COUNT)));
        if (agent.requests().stream().anyMatch(AgentRequest::isPaged)) {
            results.add(Figure.of("lists with all pages", (double) tally.pagedLists(), Figure.Unit.COUNT));
        }
        tally.errors().forEach(
                (error, count) -> results.add(Figure.of("failed (" + error + ")", (double) count, Figure.Unit.COUNT)));
        capacity.ifPresent(few -> results.addAll(few == 0
                ? List.of(Figure.unknown("responses relative to a few clients"))
                : List.of(Figure.of("responses relative to a few clients", rate / few, Figure.Unit.FACTOR), Figure
                        .of("less than half of them", rate / few < MIN_RATIO ? 1 : 0, Figure.Unit.FAILURES))));
        if (tally.complete() == 0) {
            results.add(Figure.of("no complete response", 1, Figure.Unit.FAILURES));
        }
        if (tally.unsynced() > 0) {
            results.add(Figure.of("watches without initial events", (double) tally.unsynced(), Figure.Unit.FAILURES));
        }
        if (agent.change().isPresent()) {
            results.add(tally.events() == 0
                    ? Figure.unknown("delay of events, p99")
                    : Figure.of("delay of events, p99", tally.eventMillisP99(), Figure.Unit.MILLIS));
        }
        return results;
    }
}
