package io.myriad.dashboard.cluster;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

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

    /**
     * The state of the connection to the API server.
     *
     * @param loaded the number of pods and Nodes that were read so far; 0 once they are synced
     * @param problem why the data is incomplete or stale, or empty
     */
    public record Connection(boolean synced, int loaded, String version, String problem) {}

    private final ApiClient client;
    private final InstantSource clock;
    private final InformerFactory factory;
    private final Informer<PodState> pods;
    private final Informer<NodeState> nodes;
    private final List<Informer<WorkloadState>> workloads;
    private final List<Informer<?>> all = new ArrayList<>();
    private final PodTotals totals = new PodTotals();
    private final PodFlow flow;
    private final AtomicBoolean changed = new AtomicBoolean();
    private volatile String version = "";
    private volatile String problem = "";
    private @Nullable Overview overview;
    private long overviewMillis;

    public ClusterWatch(ApiClient client, MeterRegistry registry, InstantSource clock) {
        this.client = client;
        this.clock = clock;
        this.flow = new PodFlow(clock);
        this.factory = new InformerFactory(client, registry);
        this.nodes = factory.informer(InformerSpec.of(Resources.NODES, NodeState::of));
        this.pods = factory.informer(InformerSpec.of(Resources.PODS, PodState::of)).addHandler(totals).addHandler(flow);
        this.workloads = ControllerInfo.RESOURCES.stream()
                .map(resource -> factory.informer(InformerSpec.of(resource, WorkloadState::of))).toList();
        all.addAll(List.of(nodes, pods));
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
            all.stream().filter(informer -> !informer.synced().isDone())
                    .forEach(informer -> client.list(ApiPath.of(informer.resource()), Selection.METADATA, 1, ""));
            problem = "";
        } catch (StatusException e) {
            problem = "The API server refuses a request: " + e.getMessage();
        } catch (TransportException e) {
            problem = "The API server does not respond: " + e.getMessage();
        }
    }

    public Connection connection() {
        boolean synced = isSynced();
        return new Connection(synced, synced ? 0 : pods.size() + nodes.size(), version, problem);
    }

    /** Returns the same instance for as long as nothing changes. */
    public synchronized Overview overview() {
        if (overview == null
                || (Math.abs(clock.millis() - overviewMillis) >= OVERVIEW_MILLIS && changed.getAndSet(false))) {
            overviewMillis = clock.millis();
            overview = Overview.of(List.copyOf(nodes.values()),
                    workloads.stream().flatMap(informer -> informer.values().stream()).toList(), totals.snapshot());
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
