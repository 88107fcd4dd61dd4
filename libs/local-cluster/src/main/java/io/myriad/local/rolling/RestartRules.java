package io.myriad.local.rolling;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

import io.myriad.local.cluster.Component;

/** Decides which instance is restarted next, and what a restart interrupts. */
public final class RestartRules {
    private RestartRules() {}

    /** Returns the next instance: services in dependency order, the leader of each last, and otherwise the first. */
    static Component next(Collection<Component> remaining, Collection<Component> leaders) {
        return remaining.stream().min(Comparator.comparing(Component::kind)
                .thenComparing(component -> leaders.contains(component)))
                .orElseThrow();
    }

    /**
     * Returns what stops working while an instance restarts; empty if the others take over.
     *
     * @param readyOthers the number of the service's other instances that are ready
     */
    public static Optional<String> interruption(Component component, int readyOthers) {
        int quorum = component.count() / 2 + 1;
        return switch (component.kind()) {
            case STORE -> when(readyOthers < quorum, "interrupts all writes: " + (component.count() == 1
                    ? "it is the store's only member"
                    : "the store needs " + quorum + " ready members, and is left with " + readyOthers));
            case APISERVER -> when(readyOthers == 0, "interrupts the API: no other API server is ready");
            case CONTROLLER -> when(readyOthers == 0, "interrupts the controllers: no standby is ready");
            case SCHEDULER -> when(readyOthers == 0, "interrupts scheduling: no standby is ready");
            case HOLLOW_NODES -> Optional.empty();
        };
    }

    private static Optional<String> when(boolean condition, String text) {
        return condition ? Optional.of(text) : Optional.empty();
    }
}
