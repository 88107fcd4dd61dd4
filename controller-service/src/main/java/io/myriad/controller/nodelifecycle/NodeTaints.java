package io.myriad.controller.nodelifecycle;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.myriad.controller.model.Node;
import io.myriad.model.taint.Taint;

/** Computes a node's taints from its conditions. */
final class NodeTaints {
    static final String NOT_READY = "node.kubernetes.io/not-ready";
    static final String UNREACHABLE = "node.kubernetes.io/unreachable";
    private static final String UNSCHEDULABLE = "node.kubernetes.io/unschedulable";

    /** Maps a condition's type and status to a taint key. */
    private record Rule(String condition, String status, String key) {}

    private static final List<Rule> RULES = List.of(new Rule("Ready", "False", NOT_READY),
            new Rule("Ready", "Unknown", UNREACHABLE),
            new Rule("MemoryPressure", "True", "node.kubernetes.io/memory-pressure"),
            new Rule("DiskPressure", "True", "node.kubernetes.io/disk-pressure"),
            new Rule("NetworkUnavailable", "True", "node.kubernetes.io/network-unavailable"),
            new Rule("PIDPressure", "True", "node.kubernetes.io/pid-pressure"));
    private static final Set<String> OURS = Set.of(NOT_READY, UNREACHABLE, UNSCHEDULABLE,
            "node.kubernetes.io/memory-pressure", "node.kubernetes.io/disk-pressure",
            "node.kubernetes.io/network-unavailable", "node.kubernetes.io/pid-pressure");

    private NodeTaints() {}

    /**
     * Returns the node's desired taints, including those set by others.
     *
     * @param noExecute whether a node that is not ready may get the NoExecute taint
     */
    static List<Taint> wanted(Node node, boolean noExecute, Instant now) {
        List<Taint> wanted = new ArrayList<>();
        for (Rule rule : RULES) {
            if (status(node, rule.condition).equals(rule.status)) {
                wanted.add(new Taint(rule.key, "", Taint.Effect.NO_SCHEDULE, now));
            }
        }
        if (node.unschedulable()) {
            wanted.add(new Taint(UNSCHEDULABLE, "", Taint.Effect.NO_SCHEDULE, now));
        }
        String lost = noExecuteTaintKey(node);
        if (noExecute && !lost.isEmpty()) {
            wanted.add(new Taint(lost, "", Taint.Effect.NO_EXECUTE, noExecuteSince(node, now)));
        }
        List<Taint> result = new ArrayList<>();
        for (Taint there : node.taints()) {
            boolean ours = there.effect() == Taint.Effect.NO_SCHEDULE && OURS.contains(there.key())
                    || isNodeNoExecuteTaint(there);
            if (!ours || wanted.stream().anyMatch(there::matches)) {
                result.add(there);
            }
        }
        for (Taint taint : wanted) {
            if (result.stream().noneMatch(taint::matches)) {
                result.add(taint);
            }
        }
        return result;
    }

    /**
     * Returns when the node got its not-ready or unreachable NoExecute taint. Swapping one for the other keeps this
     * time, so toleration periods continue.
     */
    private static Instant noExecuteSince(Node node, Instant now) {
        for (Taint taint : node.taints()) {
            Instant added = taint.timeAdded();
            if (isNodeNoExecuteTaint(taint) && added != null) {
                return added;
            }
        }
        return now;
    }

    private static boolean isNodeNoExecuteTaint(Taint taint) {
        return taint.effect() == Taint.Effect.NO_EXECUTE
                && (taint.key().equals(NOT_READY) || taint.key().equals(UNREACHABLE));
    }

    private static String status(Node node, String condition) {
        Node.Condition found = node.conditions().get(condition);
        return found == null ? "" : found.status();
    }

    /**
     * Returns the key of the NoExecute taint for the node's Ready condition; empty if the node is ready or has never
     * reported.
     */
    static String noExecuteTaintKey(Node node) {
        return switch (node.ready()) {
            case "False" -> NOT_READY;
            case "Unknown" -> UNREACHABLE;
            default -> "";
        };
    }

    /** Whether the node already has the not-ready or unreachable NoExecute taint. */
    static boolean hasNoExecuteTaint(Node node) {
        return node.taints().stream().anyMatch(NodeTaints::isNodeNoExecuteTaint);
    }
}
