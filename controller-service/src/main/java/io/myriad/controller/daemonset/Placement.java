package io.myriad.controller.daemonset;

import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.api.selector.NodeTerm;
import io.myriad.controller.model.Node;
import io.myriad.controller.model.PodReader;
import io.myriad.model.taint.Taint;
import io.myriad.model.taint.Toleration;

/**
 * Decides which nodes should run a DaemonSet's pods.
 *
 * @param nodeName the template's {@code nodeName}, or empty
 * @param nodes the template's node selector and required node affinity
 * @param tolerations the pods' tolerations
 */
record Placement(String nodeName, NodeRequirement nodes, List<Toleration> tolerations) {
    /** Reads the constraints from a pod spec built by {@link DaemonPods}. */
    static Placement of(JsonNode spec) {
        return new Placement(spec.path("nodeName").asString(""), NodeRequirement.of(spec),
                PodReader.tolerations(ObjectView.of(spec)));
    }

    /** Whether a daemon pod should be scheduled onto the node. */
    boolean shouldRun(Node node) {
        return selects(node) && tolerates(node, false);
    }

    /** Whether an existing daemon pod should continue running on the node. NoSchedule taints do not evict it. */
    boolean shouldContinueRunning(Node node) {
        return selects(node) && tolerates(node, true);
    }

    /** Returns selectors of which every selected node matches at least one. */
    List<LabelSelector> selectors() {
        List<NodeTerm> terms = nodes.terms();
        return terms == null
                ? List.of(nodes.labels())
                : terms.stream().map(term -> LabelSelector.of(Stream
                        .concat(nodes.labels().requirements().stream(), term.labels().requirements().stream())
                        .toList())).toList();
    }

    private boolean selects(Node node) {
        return (nodeName.isEmpty() || nodeName.equals(node.meta().name()))
                && nodes.matches(node.meta().name(), node.meta().labels());
    }

    private boolean tolerates(Node node, boolean running) {
        for (Taint taint : node.taints()) {
            boolean keepsAway = taint.effect() == Taint.Effect.NO_EXECUTE
                    || !running && taint.effect() == Taint.Effect.NO_SCHEDULE;
            if (keepsAway && tolerations.stream().noneMatch(toleration -> toleration.tolerates(taint))) {
                return false;
            }
        }
        return true;
    }
}
