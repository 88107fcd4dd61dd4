package io.myriad.dashboard.action;

import java.util.Collection;
import java.util.List;

import io.myriad.dashboard.cluster.NodeState;

/**
 * What an action would do to the nodes that are ready and have no outage.
 *
 * @param lost how many of them it takes away at most
 * @param remaining how many are left at least
 */
public record Impact(long lost, long remaining) {
    /** Returns the impact of losing any {@code count} of the candidates. */
    static Impact of(Collection<NodeState> all, List<NodeState> candidates, long count) {
        long lost = Math.clamp(count, 0, working(candidates));
        return new Impact(lost, Math.max(0, working(all) - lost));
    }

    private static long working(Collection<NodeState> nodes) {
        return nodes.stream().filter(node -> node.info().ready() && !node.outage()).count();
    }
}
