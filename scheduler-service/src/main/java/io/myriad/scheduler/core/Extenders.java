package io.myriad.scheduler.core;

import java.util.List;
import java.util.Map;

import io.myriad.scheduler.model.Pod;

/** The scheduler extenders, external services that take part in scheduling. Calls block until they respond. */
public interface Extenders {
    /** The instance for a configuration without extenders. */
    Extenders NONE = new Extenders() {};

    /**
     * An extender's reason for rejecting a node.
     *
     * @param unresolvable whether it is unresolvable, so that preemption cannot help
     */
    record FailedNode(String reason, boolean unresolvable) {}

    /**
     * The pods to preempt on a node.
     *
     * @param violations the number of PodDisruptionBudget violations that this causes
     */
    record Victims(List<Pod> pods, int violations) {
        public Victims {
            pods = List.copyOf(pods);
        }
    }

    /**
     * Returns the nodes that pass the filters of all extenders.
     *
     * @param refusals receives the reasons for rejected nodes, by node name
     * @throws ExtenderException if a non-ignorable extender fails
     */
    default List<String> filter(Pod pod, List<String> nodes, Map<String, FailedNode> refusals) {
        return nodes;
    }

    /** Returns the extenders' weighted scores by node name, which are added to the plugins' scores. */
    default Map<String, Long> scores(Pod pod, List<String> nodes) {
        return Map.of();
    }

    /**
     * Lets the extenders narrow down the preemption candidates and their victims.
     *
     * @param candidates the victims by node name
     * @throws ExtenderException if a non-ignorable extender fails
     */
    default Map<String, Victims> preempt(Pod pod, Map<String, Victims> candidates) {
        return candidates;
    }
}
