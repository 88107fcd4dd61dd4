package io.myriad.system.faults;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Faults that overlap. Afterwards the cluster must converge.
 *
 * @param faults in the order in which they begin
 * @param healing the same faults, in the order in which they end
 * @param gapMillis the time between two beginnings, and between two ends
 * @param holdMillis the shortest time for which all of them last
 */
record Episode(List<Fault> faults, List<Fault> healing, int gapMillis, int holdMillis) {
    <T extends Fault> Optional<T> find(Class<T> kind) {
        return faults.stream().filter(kind::isInstance).map(kind::cast).findFirst();
    }

    /** Returns the API servers that must accept writes despite the faults. */
    List<Instance> writableServers() {
        return intact(Instance.STORES).size() < 2 ? List.of() : intact(Instance.SERVERS);
    }

    /** Whether a Deployment must roll out despite the faults. */
    boolean allowsRollouts() {
        return !writableServers().isEmpty() && !intact(Instance.CONTROLLERS).isEmpty()
                && intact(List.of(Instance.SCHEDULER, Instance.HOLLOW_NODES)).size() == 2;
    }

    private List<Instance> intact(List<Instance> instances) {
        return instances.stream()
                .filter(instance -> faults.stream().noneMatch(fault -> fault.impaired().contains(instance))).toList();
    }

    @Override
    public String toString() {
        return "%d ms apart, for at least %d ms:%n".formatted(gapMillis, holdMillis) + faults.stream()
                .map(fault -> "    %s, healed as number %d%n".formatted(fault, healing.indexOf(fault) + 1))
                .collect(Collectors.joining());
    }
}
