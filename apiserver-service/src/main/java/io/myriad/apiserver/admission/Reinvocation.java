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
    private final Map<String, PluginState> states = new HashMap<>();
    private boolean secondPass;
    private boolean needed;

    /** Whether the object was changed in the first pass, so that the mutating plugins must be reinvoked. */
    boolean needed() {
        return needed && !secondPass;
    }

    /** Starts the second pass. */
    void startSecondPass() {
        secondPass = true;
    }

    /** Returns the reinvocation state of a plugin, given the current object. */
    PluginState stateOf(String plugin, @Nullable ObjectNode object) {
        PluginState turn = states.computeIfAbsent(plugin, first -> new PluginState());
        if (secondPass && turn.lastOutput != null && !turn.lastOutput.equals(object)) {
            turn.changed();
        }
        return turn;
    }

    /** The reinvocation state of one plugin: the webhooks or policies it has invoked and those it must reinvoke. */
    public final class PluginState {
        private Set<Object> invoked = Set.of();
        private Set<Object> toReinvoke = Set.of();
        private @Nullable ObjectNode lastOutput;

        private PluginState() {}

        /**
         * Whether a webhook or policy is due: always in the first pass, in the second only if marked for reinvocation.
         */
        public boolean shouldInvoke(Object key) {
            return !secondPass || toReinvoke.contains(key);
        }

        /**
         * Records the invocation of a webhook or policy.
         *
         * @param reinvoked whether its {@code reinvocationPolicy} is {@code IfNeeded}
         * @param changed whether it changed the object
         */
        public void recordInvocation(Object key, boolean reinvoked, boolean changed) {
            if (changed) {
                changed();
                needed = true;
            }
            if (reinvoked) {
                invoked = union(invoked, Set.of(key));
            }
        }

        private void changed() {
            toReinvoke = union(toReinvoke, invoked);
            invoked = Set.of();
        }

        /** Returns the union of two sets, without allocating in the common case that nothing needs reinvocation. */
        private static Set<Object> union(Set<Object> some, Set<Object> more) {
            if (more.isEmpty()) {
                return some;
            }
            Set<Object> all = new HashSet<>(some);
            all.addAll(more);
            return all;
        }

        /** Records the plugin's output, so that changes by later plugins can be detected. */
        void end(@Nullable ObjectNode object) {
            lastOutput = invoked.isEmpty() || object == null ? null : object.deepCopy();
        }
    }
}
