package io.myriad.apiserver.admission;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tracks which webhooks and policies have to run again ({@code reinvocationPolicy: IfNeeded}): when one of them
 * changes the object, all mutating plugins run a second time. Used for one request by one thread.
 */
public final class Reinvocation {
    private final Map<String, Turn> turns = new HashMap<>();
    private boolean second;
    private boolean needed;

    /** Whether the object was changed in the first pass, so that the mutating plugins must be reinvoked. */
    boolean needed() {
        return needed && !second;
    }

    /** Starts the second pass. */
    void again() {
        second = true;
    }

    /** Returns the reinvocation state of a plugin, given the current object. */
    Turn turn(String plugin, @Nullable ObjectNode object) {
        Turn turn = turns.computeIfAbsent(plugin, first -> new Turn());
        if (second && turn.left != null && !turn.left.equals(object)) {
            turn.changed();
        }
        return turn;
    }

    /** The reinvocation state of one plugin: the webhooks or policies it has invoked and those it must reinvoke. */
    public final class Turn {
        private Set<Object> asked = Set.of();
        private Set<Object> again = Set.of();
        private @Nullable ObjectNode left;

        private Turn() {}

        /**
         * Whether a webhook or policy is due: always in the first pass, in the second only if marked for reinvocation.
         */
        public boolean isFor(Object who) {
            return !second || again.contains(who);
        }

        /**
         * Records the invocation of a webhook or policy.
         *
         * @param reinvoked whether its {@code reinvocationPolicy} is {@code IfNeeded}
         * @param changed whether it changed the object
         */
        public void ran(Object who, boolean reinvoked, boolean changed) {
            if (changed) {
                changed();
                needed = true;
            }
            if (reinvoked) {
                asked = with(asked, Set.of(who));
            }
        }

        private void changed() {
            again = with(again, asked);
            asked = Set.of();
        }

        /** Returns the union of two sets, without allocating in the common case that nothing needs reinvocation. */
        private static Set<Object> with(Set<Object> some, Set<Object> more) {
            if (more.isEmpty()) {
                return some;
            }
            Set<Object> all = new HashSet<>(some);
            all.addAll(more);
            return all;
        }

        /** Records the plugin's output, so that changes by later plugins can be detected. */
        void end(@Nullable ObjectNode object) {
            left = asked.isEmpty() || object == null ? null : object.deepCopy();
        }
    }
}
