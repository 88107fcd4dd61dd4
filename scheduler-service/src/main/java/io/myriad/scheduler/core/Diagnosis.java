package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Why a pod is unschedulable.
 *
 * @param nodes the total number of nodes
 * @param reasons the number of nodes per reason; a node may have several
 * @param plugins the plugins that rejected the pod, which determine the cluster events that requeue it
 * @param general a PreFilter reason that applies to all nodes, or empty
 * @param preemptionCandidates the nodes where preemption may help
 */
public record Diagnosis(int nodes, Map<String, Integer> reasons, Set<Plugin> plugins, String general,
        List<String> preemptionCandidates) {
    private static final String NO_NODES = "no nodes available to schedule pods";
    /**
     * Upstream's message suffix when it skips preemption: the DynamicResources PostFilter runs first, and does not find
     * the cycle state that its PreFilter never wrote.
     */
    private static final String NOT_FOUND = " not found";

    public Diagnosis {
        reasons = Map.copyOf(reasons);
        plugins = Set.copyOf(plugins);
        preemptionCandidates = List.copyOf(preemptionCandidates);
    }

    /** Returns the diagnosis for a cluster without nodes. */
    static Diagnosis noNodes() {
        return new Diagnosis(0, Map.of(), Set.of(), NO_NODES, List.of());
    }

    static Diagnosis of(int nodes, Plugin plugin, String general) {
        return new Diagnosis(nodes, Map.of(), EnumSet.of(plugin), general, List.of());
    }

    /** Whether preemption is skipped because the pod was rejected before any node was evaluated. */
    boolean isFinal() {
        return !general.isEmpty() && !plugins.contains(Plugin.DYNAMIC_RESOURCES);
    }

    /** Whether the cluster has no nodes. */
    public boolean isNoNodes() { return nodes == 0; }

    /**
     * Returns the message for the pod's condition and event.
     *
     * @param outcomes the messages of PostFilter plugins; empty ones are omitted
     */
    public String message(String... outcomes) {
        if (isNoNodes()) {
            return NO_NODES;
        }
        StringBuilder message = new StringBuilder(histogram(nodes, general, reasons));
        if (isFinal()) {
            return message.append(NOT_FOUND).toString();
        }
        String separator = " ";
        for (String outcome : outcomes) {
            if (!outcome.isEmpty()) {
                message.append(separator).append(outcome);
                separator = ", ";
            }
        }
        return message.toString();
    }

    /** Formats {@code 0/3 nodes are available: 1 this, 2 that.}, with the entries sorted as strings. */
    static String histogram(int nodes, String general, Map<String, Integer> reasons) {
        StringBuilder message = new StringBuilder("0/").append(nodes).append(" nodes are available:");
        if (!general.isEmpty()) {
            return message.append(' ').append(general).append('.').toString();
        }
        if (!reasons.isEmpty()) {
            List<String> parts = new ArrayList<>();
            new TreeMap<>(reasons).forEach((reason, count) -> parts.add(count + " " + reason));
            parts.sort(null);
            message.append(' ').append(String.join(", ", parts)).append('.');
        }
        return message.toString();
    }
}
