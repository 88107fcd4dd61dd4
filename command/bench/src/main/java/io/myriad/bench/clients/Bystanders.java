package io.myriad.bench.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import io.myriad.api.StatusException;
import io.myriad.bench.Figure;
import io.myriad.bench.ServiceLevel;
import io.myriad.bench.Target;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.bench.rollout.NodeReadiness;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerSpec;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Writers, informers and new pods that run beside another load, in a namespace of their own. They report by phase. */
public final class Bystanders implements AutoCloseable {
    private final ApiClient client;
    private final MeterRegistry metrics = new SimpleMeterRegistry();
    private final InformerFactory informers;
    private final StrictRequests requests;
    private final Writers writers;
    private final PodProbes pods;
    private final NodeReadiness nodes = new NodeReadiness();
    private final boolean runsPods;
    private double lists;

    /** Creates the clients. {@code runsPods} says whether the cluster has controllers, a scheduler and nodes. */
    public Bystanders(Target target, Workspace workspace, int writesPerSecond, boolean runsPods, Progress progress) {
        this.client = target.client();
        this.runsPods = runsPods;
        this.informers = new InformerFactory(client, metrics);
        this.requests = new StrictRequests(target, progress);
        this.writers = new Writers(requests, workspace, informers, writesPerSecond);
        this.pods = new PodProbes(requests, workspace, informers);
        informers.informer(InformerSpec.of(Resources.NODES, node -> NodeReadiness.State.of(node.content())))
                .addHandler(nodes);
        // The watch of a resource that never changes can resume only from a bookmark.
        informers.informer(InformerSpec.of(Resources.SERVICE_ACCOUNTS, account -> account.name()).in(workspace.name()));
    }

    /**
     * Starts the first phase once the informers have synced.
     *
     * @param startingNodes the number of nodes of a new cluster that must first become ready, or 0
     */
    public void start(int startingNodes, Duration limit) throws InterruptedException {
        informers.start();
        if (!Waiting.until(limit, informers.allSynced()::isDone)) {
            throw new UserError(
                    "the informers have not synced; they need to watch nodes and the Leases of kube-system");
        }
        if (!Waiting.until(limit, () -> nodes.ready() >= startingNodes)) {
            throw new UserError("only " + nodes.ready() + " of " + startingNodes
                    + " nodes have become ready; --timeout raises the time limit");
        }
        if (runsPods && nodes.ready() == 0) {
            throw new UserError("the cluster has no node that is ready: kubectl get nodes");
        }
        takeLists();
        writers.start();
        if (runsPods) {
            pods.start();
        }
    }

    public PodProbes pods() {
        return pods;
    }

    public NodeReadiness nodes() {
        return nodes;
    }

    private double takeLists() {
        double before = lists;
        lists = metrics.get("informer_lists").functionCounters().stream().mapToDouble(FunctionCounter::count).sum();
        return lists - before;
    }

    /**
     * Ends a phase and begins the next.
     *
     * @param seamless whether failed requests and relists are failures of the run
     */
    public List<Figure> take(boolean seamless) throws InterruptedException {
        Figure.Unit noticed = seamless ? Figure.Unit.FAILURES : Figure.Unit.COUNT;
        List<Figure> figures = new ArrayList<>(runsPods ? pods.take() : List.of());
        boolean verified = true;
        try {
            writers.verify(client);
        } catch (StatusException | TransportException e) {
            verified = false;
            figures.add(Figure.failure("reading the acknowledged writes", e));
        }
        WriteJournal.Summary writes = writers.take();
        figures.add(Figure.of("acknowledged writes", writes.writes(), Figure.Unit.OBJECTS));
        figures.add(verified
                ? Figure.of("acknowledged writes lost", writes.lost(), Figure.Unit.FAILURES)
                : Figure.unknown("acknowledged writes lost"));
        Map<String, Integer> errors = requests.takeErrors();
        figures.add(Figure.of("failed requests", errors.values().stream().mapToInt(Integer::intValue).sum(), noticed));
        errors.forEach((error, count) -> figures.add(Figure.of("failed (" + error + ")", count, noticed)));
        figures.add(Figure.of("longest pause of writes", writes.pauseNanos() / 1e6, Figure.Unit.MILLIS));
        figures.add(Figure.of("slowest write", writes.slowestNanos() / 1e6, Figure.Unit.MILLIS));
        double relists = takeLists();
        figures.add(Figure.of("relists", relists, noticed));
        // Only a relist may skip events.
        figures.add(Figure.of("missed events", writes.missed(), relists > 0 ? noticed : Figure.Unit.FAILURES));
        if (runsPods) {
            figures.add(Figure.of("nodes that became NotReady", nodes.takeFailed(), Figure.Unit.FAILURES));
        }
        return figures;
    }

    /** Like {@link #take} for a seamless phase, with the objectives for the latency of writes and of new pods. */
    public List<Figure> takeWithObjectives() throws InterruptedException {
        List<Figure> figures = new ArrayList<>(List.of(writers.takeLatency()));
        for (Figure figure : take(true)) {
            figures.add(figure.name().equals(PodProbes.SLOWEST) && figure.unit() == Figure.Unit.SECONDS
                    ? new Figure(figure.name(), figure.value() * 1e3, Figure.Unit.MILLIS, ServiceLevel.POD_START)
                    : figure);
        }
        return figures;
    }

    @Override
    public void close() throws InterruptedException {
        try (requests; writers; pods) {
            informers.close();
        }
    }
}
