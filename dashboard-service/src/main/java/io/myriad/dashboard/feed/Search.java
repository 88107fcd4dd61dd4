package io.myriad.dashboard.feed;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;
import io.myriad.dashboard.cluster.Overview;
import io.myriad.dashboard.cluster.PodState;

/**
 * What matches the text in the search field.
 *
 * @param nodes the nodes that match, or that have a matching pod
 * @param problem why the text is not a valid selector, or empty
 */
record Search(Set<String> nodes, int pods, Predicate<Workload> workloads, String problem) {
    private static final Pattern SELECTOR = Pattern.compile("[=!(]");

    /** The text is a label selector, a whole {@code namespace/kind/name}, or a part of that or of a pod's or node's name. */
    static Search of(String text, Overview overview, Collection<PodState> pods) {
        if (text.isEmpty()) {
            return new Search(Set.of(), 0, _ -> true, "");
        }
        if (!SELECTOR.matcher(text).find()) {
            String part = text.toLowerCase(Locale.ROOT);
            boolean whole = part.matches("[^/]+/[^/]+/[^/]+");
            Predicate<Workload> named = workload -> {
                String path = workload.namespace() + "/" + workload.reference();
                return whole ? path.equals(part) : path.contains(part);
            };
            Map<Workload, Boolean> byOwner = new HashMap<>();
            return find(overview, pods, node -> node.name().contains(part), named,
                    pod -> pod.key().name().contains(part)
                            || byOwner.computeIfAbsent(pod.owner(),
                                    owner -> named.test(owner) || named.test(overview.troubles().workload(pod))));
        }
        try {
            LabelSelector selector = LabelSelector.parse(text);
            return find(overview, pods, node -> selector.matches(node.selectableLabels()), _ -> false,
                    pod -> selector.matches(pod.labels()));
        } catch (IllegalArgumentException | StatusException e) {
            return new Search(Set.of(), 0, _ -> false, "Not a label selector: " + e.getMessage());
        }
    }

    private static Search find(Overview overview, Collection<PodState> pods, Predicate<NodeInfo> node,
            Predicate<Workload> workload, Predicate<PodInfo> pod) {
        Set<String> nodes = new HashSet<>();
        Set<Workload> owners = new HashSet<>();
        overview.troubles().nodes().values().stream().filter(node).map(NodeInfo::name).forEach(nodes::add);
        int count = 0;
        for (PodState candidate : pods) {
            if (pod.test(candidate.info())) {
                count++;
                nodes.add(candidate.info().node());
                owners.add(overview.troubles().workload(candidate.info()));
            }
        }
        nodes.retainAll(overview.nodes().keySet());
        return new Search(nodes, count, workload.or(owners::contains), "");
    }
}
