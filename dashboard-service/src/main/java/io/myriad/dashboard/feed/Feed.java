package io.myriad.dashboard.feed;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.NodeInfo;
import io.myriad.dashboard.cluster.ClusterWatch;
import io.myriad.dashboard.cluster.Overview;
import io.myriad.dashboard.cluster.PodFlow;
import io.myriad.dashboard.controlplane.ControlPlaneMonitor;
import io.myriad.model.pool.NodePool;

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

    /** The label that a page groups nodes by, and its search text. */
    public record Query(String group, String search) {}

    private record Matches(int nodes, int pods, String problem) {}

    /** The keys of the nodes' labels, and the zones and pool sizes of the simulated nodes. */
    private record Choices(List<String> labels, List<String> zones, Map<String, Integer> pools) {}

    private final Settings settings;
    private final ClusterWatch cluster;
    private final ControlPlaneMonitor controlPlane;
    private final Query query;
    private final Map<String, Object> sections = new HashMap<>();
    private final Map<String, Cell> cells = new HashMap<>();
    private @Nullable Overview shown;
    private long flowTime;

    public Feed(Settings settings, ClusterWatch cluster, ControlPlaneMonitor controlPlane, Query query) {
        this.settings = settings;
        this.cluster = cluster;
        this.controlPlane = controlPlane;
        this.query = query;
    }

    /** Returns the sections that have changed, as {@code Update} in the page's {@code types.d.ts} describes them. */
    @SuppressWarnings("ReferenceEquality") // An unchanged cluster has the same Overview.
    public Map<String, Object> next() {
        ClusterWatch.Connection connection = cluster.connection();
        Map<String, Object> update = new HashMap<>(
                Map.of("settings", settings, "connection", connection, "controlPlane", controlPlane.latest()));
        Map<String, Object> increments = new HashMap<>();
        Overview overview = connection.synced() ? cluster.overview() : null;
        if (overview != null && overview != shown) {
            shown = overview;
            Search search = Search.of(query.search, overview, cluster.pods());
            update.putAll(describe(overview, search));
            increments.putAll(changedCells(overview, search));
        }
        update.entrySet()
                .removeIf(section -> section.getValue().equals(sections.put(section.getKey(), section.getValue())));
        update.putAll(increments);
        List<PodFlow.Point> points = cluster.flow().after(flowTime);
        flowTime = points.isEmpty() ? flowTime : points.getLast().time();
        update.put("flow", points);
        return update;
    }

    private Map<String, Object> changedCells(Overview overview, Search search) {
        List<String> removed = cells.keySet().stream().filter(name -> !overview.nodes().containsKey(name)).toList();
        removed.forEach(cells::remove);
        List<Cell> changed = new ArrayList<>();
        for (Overview.NodeUsage node : overview.nodes().values()) {
            Cell cell = Cell.of(node, query.group, search);
            if (!cell.equals(cells.get(cell.name()))) {
                cells.put(cell.name(), cell);
                changed.add(cell);
            }
        }
        return Map.of("cells", changed, "removed", removed);
    }

    private static Map<String, Object> describe(Overview overview, Search search) {
        return Map.of("summary", overview.summary(), "choices", choices(overview),
                "matches", new Matches(search.nodes().size(), search.pods(), search.problem()),
                "workloads",
                Rows.of(overview.workloads().stream().filter(row -> search.workloads().test(row.workload())).toList()),
                "pending", Rows.of(overview.pending().stream()
                        .filter(group -> search.workloads().test(group.workload())).toList()));
    }

    private static Choices choices(Overview overview) {
        Set<String> labels = new HashSet<>();
        Set<String> zones = new HashSet<>();
        Map<String, Integer> pools = new TreeMap<>();
        for (Overview.NodeUsage node : overview.nodes().values()) {
            NodeInfo info = node.state().info();
            labels.addAll(info.labels().keySet());
            if (node.state().simulated()) {
                zones.add(info.zone());
                pools.merge(info.labels().getOrDefault(NodePool.LABEL, NodePool.DEFAULT), 1, Integer::sum);
            }
        }
        zones.remove("");
        return new Choices(labels.stream().sorted().limit(Rows.ROWS_MAX).toList(),
                zones.stream().sorted().limit(Rows.ROWS_MAX).toList(), pools);
    }
}
