package io.myriad.dashboard.feed;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.Workload;
import io.myriad.api.StatusException;
import io.myriad.dashboard.cluster.Overview;
import io.myriad.dashboard.cluster.PodState;
import io.myriad.dashboard.cluster.Rows;
import io.myriad.dashboard.cluster.WorkloadRow;

/**
 * What matches a page's search text and namespace.
 *
 * @param nodes the nodes that match, or that have a matching pod
 */
record Search(Set<String> nodes, Matches matches, Rows<WorkloadRow> workloads, Rows<PendingGroup> pending) {
    /** The numbers of matches; {@code problem} says why the text is not a valid selector, or is empty. */
    record Matches(int nodes, int pods, String problem) {}

    static Search of(Feed.Query query, Overview overview, Collection<PodState> pods) {
        if (query.search().isEmpty() && query.namespace().isEmpty()) {
            return new Search(Set.of(), new Matches(0, 0, ""), merge(overview.workloads(), overview.standalone()),
                    Rows.of(overview.pending()));
        }
        try {
            return find(Criteria.parse(query.search(), overview), query.namespace(), overview, pods);
        } catch (IllegalArgumentException | StatusException e) {
            return new Search(Set.of(), new Matches(0, 0, "Not a label selector: " + e.getMessage()),
                    Rows.of(List.of()), Rows.of(List.of()));
        }
    }

    private static Search find(Criteria criteria, String namespace, Overview overview, Collection<PodState> pods) {
        Predicate<Workload> inScope = workload -> namespace.isEmpty() || workload.namespace().equals(namespace);
        Set<String> nodes = overview.nodes().values().stream().map(Overview.NodeUsage::state).filter(criteria.node())
                .map(node -> node.info().name()).collect(Collectors.toSet());
        Set<String> shown = new HashSet<>(namespace.isEmpty() ? nodes : Set.of());
        Set<Workload> found = new HashSet<>();
        List<WorkloadRow> standalone = new ArrayList<>();
        int count = 0;
        for (PodState pod : pods) {
            if (!inScope.test(pod.info().owner())) {
                continue;
            }
            boolean matches = criteria.pod().test(pod);
            count += matches ? 1 : 0;
            if (matches || nodes.contains(pod.info().node())) {
                shown.add(pod.info().node());
            }
            if (pod.isStandalone() && pod.isHealthy()) {
                WorkloadRow row = WorkloadRow.of(overview.diagnosis().apply(pod));
                if (matches || criteria.workload().test(row)) {
                    standalone.add(row);
                }
            } else if (matches) {
                found.add(pod.info().owner());
                found.add(pod.isStandalone() ? pod.id() : overview.ownerOf(pod.info().owner()));
            }
        }
        shown.retainAll(overview.nodes().keySet());
        List<WorkloadRow> rows = overview.workloads().stream().filter(row -> inScope.test(row.workload())
                && (found.contains(row.workload()) || criteria.workload().test(row))).toList();
        rows.forEach(row -> found.add(row.workload()));
        return new Search(shown, new Matches(shown.size(), count, ""),
                merge(rows, Rows.first(standalone.stream(), WorkloadRow.BY_URGENCY)),
                Rows.of(overview.pending().stream().filter(group -> found.contains(group.workload())).toList()));
    }

    private static Rows<WorkloadRow> merge(List<WorkloadRow> workloads, Rows<WorkloadRow> pods) {
        return new Rows<>(Rows.first(Stream.concat(workloads.stream(), pods.rows().stream()), WorkloadRow.BY_URGENCY)
                .rows(), workloads.size() + pods.total());
    }
}
