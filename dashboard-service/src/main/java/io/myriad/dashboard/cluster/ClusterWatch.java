package io.myriad.dashboard.cluster;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

import io.myriad.analysis.ControllerInfo;
import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;

/** The informers on the cluster. Thread-safe. */
public final class ClusterWatch implements AutoCloseable {
    /** However many pages are open, a changing cluster is aggregated at most once in this time. */
    private static final long OVERVIEW_MILLIS = 700;
    private static final long CHECK_TIMEOUT_MILLIS = 5_000;
    /** Diagnoses depend on the time, so unhealthy pods are judged again at this interval even if nothing changes. */
    private static final long DIAGNOSIS_MILLIS = 5_000;
    /** A user waits for the page, so broken watches are retried sooner than those of a controller. */
    private static final Duration BACKOFF_MAX = Duration.ofSeconds(3);

    /**
     * The state of the connection to the API server.
     *
     * @param loaded the number of pods and Nodes that were read so far; 0 once they are synced
     * @param problem why the data is stale, or empty
     * @param unread which resources were never read and why, or empty
     */
    public record Connection(boolean synced, int loaded, String version, String problem, String unread) {}

    private final ApiClient client;
    private final InstantSource clock;
    private final InformerFactory factory;
    private final Informer<PodState> pods;
    private final Informer<NodeState> nodes;
    private final List<Informer<WorkloadState>> workloads;
    private final Informer<Warning> warnings;
    private final List<Informer<?>> all = new ArrayList<>();
    private final PodTotals totals = new PodTotals();
    private final PodFlow flow;
    private final AtomicBoolean changed = new AtomicBoolean();
    private volatile String version = "";
    private volatile String problem = "";
    private volatile String refusal = "";
    private @Nullable Overview overview;
    private long overviewMillis;

    public ClusterWatch(ApiClient client, MeterRegistry registry, InstantSource clock) {
        this.client = client;
        this.clock = clock;
        this.flow = new PodFlow(clock);
        this.factory = new InformerFactory(client, registry, BACKOFF_MAX);
        this.nodes = factory.informer(InformerSpec.of(Resources.NODES, NodeState::of));
        this.pods = factory.informer(InformerSpec.of(Resources.PODS, PodState::of)).addHandler(totals).addHandler(flow);
        this.workloads = Stream.concat(ControllerInfo.RESOURCES.stream(), Stream.of(Resources.CRON_JOBS))
                .map(resource -> factory.informer(InformerSpec.of(resource, WorkloadState::of))).toList();
        this.warnings = factory.informer(
                InformerSpec.of(Resources.EVENTS, Warning::of).select(Warning.SELECTION).indexed(Warning.BY_UID));
        all.addAll(List.of(nodes, pods, warnings));
        all.addAll(workloads);
        all.forEach(informer -> informer.addHandler(InformerHandler.ofKey(_ -> changed.set(true))));
    }

    public void start() {
        factory.start();
    }

    /** Whether pods and Nodes have been read. A user may lack the right to read some kinds of workloads. */
    public boolean isSynced() {
        return nodes.synced().isDone() && pods.synced().isDone();
    }

    /** Checks that the API server responds, and that it permits the lists that informers are still waiting for. */
    public void checkConnection() {
        try {
            version = client.send(ApiRequest.of("GET", "/version").withTimeoutMillis(CHECK_TIMEOUT_MILLIS)).tree()
                    .path("gitVersion").asString("");
            refusal = findRefusal();
            problem = "";
        } catch (StatusException e) {
            problem = "The API server refuses a request: " + e.getMessage();
        } catch (TransportException e) {
            problem = "The API server does not respond: " + e.getMessage();
        }
    }

    private String findRefusal() {
        try {
            all.stream().filter(informer -> !factory.isCurrent(informer))
                    .forEach(informer -> client.list(ApiPath.of(informer.resource()), Selection.METADATA, 1, ""));
            return "";
        } catch (StatusException e) {
            return " The API server refuses a request: " + e.getMessage();
        }
    }

    public Connection connection() {
        boolean synced = isSynced();
        String stale = describe("Reconnecting; these may be out of date: ",
                informer -> informer.synced().isDone() && !factory.isCurrent(informer));
        String unread = synced || !refusal.isEmpty()
                ? describe("Not read so far: ", informer -> !informer.synced().isDone())
                : "";
        String failure = problem;
        return new Connection(synced, synced ? 0 : pods.size() + nodes.size(), version,
                failure.isEmpty() ? stale : failure, unread);
    }

    private String describe(String introduction, Predicate<Informer<?>> affected) {
        String names = all.stream().filter(affected).map(informer -> informer.resource().resource())
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : introduction + names + "." + refusal;
    }

    /** Returns the same instance for as long as nothing changes. */
    public synchronized Overview overview() {
        long age = Math.abs(clock.millis() - overviewMillis);
        if (overview == null || (age >= OVERVIEW_MILLIS && changed.getAndSet(false))
                || (age >= DIAGNOSIS_MILLIS && !overview.summary().unhealthyPods().isEmpty())) {
            overviewMillis = clock.millis();
            overview = Overview.of(List.copyOf(nodes.values()),
                    workloads.stream().flatMap(informer -> informer.values().stream()).toList(), totals.snapshot(),
                    uid -> warnings.byIndex(Warning.BY_UID, uid), overviewMillis);
        }
        return overview;
    }

    public Collection<PodState> pods() {
        return pods.values();
    }

    public Collection<NodeState> nodes() {
        return nodes.values();
    }

    public PodFlow flow() {
        return flow;
    }

    @Override
    public void close() {
        factory.close();
    }
}
