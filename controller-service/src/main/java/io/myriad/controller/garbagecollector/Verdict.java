package io.myriad.controller.garbagecollector;

import java.util.ArrayList;
import java.util.List;

import io.myriad.api.codec.ObjectBytes.OwnerReference;

/** The garbage collector's decision on an object, based on the state of its owners. */
sealed interface Verdict {
    /** The state of an owner. */
    enum OwnerState {
        /** The owner exists. */
        SOLID,
        /** The owner's kind is not served. It may come back, or the reference may be wrong. */
        UNKNOWN,
        /** The owner does not exist: the reference is dangling. */
        ABSENT,
        /** The owner is being deleted in the foreground. */
        WAITING
    }

    /** Leave the object unchanged. */
    record Keep() implements Verdict {}

    /** Keep the object, but remove these owner references. */
    record DropOwners(List<String> uids) implements Verdict {}

    /**
     * Delete the object.
     *
     * @param propagation the propagation policy
     * @param unblock whether to clear {@code blockOwnerDeletion} first, to break a possible cycle of foreground
     *         deletions
     */
    record Delete(String propagation, boolean unblock) implements Verdict {}

    /**
     * Decides whether to delete an object.
     *
     * @param states the states of its owners, in the order of its owner references
     * @param dependents its dependents
     */
    static Verdict of(GraphNode item, List<OwnerState> states, List<GraphNode> dependents) {
        if (item.owners().isEmpty()) {
            return new Keep();
        }
        List<String> dispensable = new ArrayList<>();
        boolean solid = false;
        boolean waiting = false;
        for (int i = 0; i < states.size(); i++) {
            OwnerReference owner = item.owners().get(i);
            switch (states.get(i)) {
                case SOLID, UNKNOWN -> solid = true;
                case ABSENT -> dispensable.add(owner.uid());
                case WAITING -> {
                    waiting = true;
                    dispensable.add(owner.uid());
                }
            }
        }
        if (solid) {
            return dispensable.isEmpty() ? new Keep() : new DropOwners(dispensable);
        }
        if (waiting && !dependents.isEmpty()) {
            return new Delete("Foreground", dependents.stream().anyMatch(GraphNode::waitsForDependents));
        }
        return new Delete(item.orphan() ? "Orphan" : item.foreground() ? "Foreground" : "Background", false);
    }
}
