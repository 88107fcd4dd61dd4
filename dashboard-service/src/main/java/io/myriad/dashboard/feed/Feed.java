package io.myriad.dashboard.feed;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.PendingGroup;
import io.myriad.dashboard.cluster.ClusterWatch;
import io.myriad.dashboard.cluster.Overview;
import io.myriad.dashboard.cluster.PodFlow;
import io.myriad.dashboard.cluster.Rows;
import io.myriad.dashboard.cluster.WorkloadRow;
import io.myriad.dashboard.controlplane.ControlPlane;
import io.myriad.dashboard.controlplane.ControlPlaneMonitor;

/**
 * The updates for one page. Each is the difference between the current state and what the page has, so a page that
 * skips some loses nothing, and nothing is queued for it. Not thread-safe.
 */
public final class Feed {
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    /**
     * What the service offers.
     *
     * @param actuators whether it reads the Actuators of Myriad's services
     * @param local whether the {@code myriad} command manages the cluster, and can scale its pools
     */
    public record Settings(String cluster, boolean actuators, boolean actions, boolean local) {}

    /** The label that a page groups nodes by, its search text, and its namespace, which is empty for all. */
    public record Query(String group, String search, String namespace) {}

    /** A part of an update that replaces its previous value. */
    private static final class Section<T> {
        private @Nullable T sent;

        @Nullable
        T ifChanged(T value) {
            if (value.equals(sent)) {
                return null;
            }
            sent = value;
            return value;
        }
    }

    private final Settings settings;
    private final ClusterWatch cluster;
    private final ControlPlaneMonitor controlPlane;
    private final Query query;
    private final Section<Settings> offer = new Section<>();
    private final Section<ClusterWatch.Connection> connection = new Section<>();
    private final Section<ControlPlane> replicas = new Section<>();
    private final Section<Overview.Summary> summary = new Section<>();
    private final Section<Choices> choices = new Section<>();
    private final Section<Search.Matches> matches = new Section<>();
    private final Section<Rows<WorkloadRow>> workloads = new Section<>();
    private final Section<Rows<PendingGroup>> pending = new Section<>();
    private final Map<String, Cell> cells = new HashMap<>();
    private @Nullable Overview shown;
    private long flowTime;

    public Feed(Settings settings, ClusterWatch cluster, ControlPlaneMonitor controlPlane, Query query) {
        this.settings = settings;
        this.cluster = cluster;
        this.controlPlane = controlPlane;
        this.query = query;
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged cluster has the same Overview.
    public Update next() {
        ClusterWatch.Connection state = cluster.connection();
        List<PodFlow.Point> points = cluster.flow().after(flowTime);
        flowTime = points.isEmpty() ? flowTime : points.getLast().time();
        Overview overview = state.synced() ? cluster.overview() : null;
        if (overview == null || overview == shown) {
            return new Update(offer.ifChanged(settings), connection.ifChanged(state),
                    replicas.ifChanged(controlPlane.latest()), null, null, null, null, null, List.of(), List.of(),
                    points);
        }
        shown = overview;
        Search search = Search.of(query, overview, cluster.pods());
        List<String> removed = cells.keySet().stream().filter(name -> !overview.nodes().containsKey(name)).toList();
        removed.forEach(cells::remove);
        return new Update(offer.ifChanged(settings), connection.ifChanged(state),
                replicas.ifChanged(controlPlane.latest()), summary.ifChanged(overview.summary()),
                choices.ifChanged(Choices.of(overview)), matches.ifChanged(search.matches()),
                workloads.ifChanged(search.workloads()), pending.ifChanged(search.pending()),
                changedCells(overview, search), removed, points);
    }

    private List<Cell> changedCells(Overview overview, Search search) {
        List<Cell> changed = new ArrayList<>();
        for (Overview.NodeUsage node : overview.nodes().values()) {
            Cell cell = Cell.of(node, query.group, search);
            if (!cell.equals(cells.get(cell.name()))) {
                cells.put(cell.name(), cell);
                changed.add(cell);
            }
        }
        return changed;
    }
}
