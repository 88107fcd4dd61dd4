package io.myriad.check.checks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.myriad.check.launch.Fault;

/**
 * Decides which fault is next, and when a check stops. Neighboring faults tend to deviate for the same cause, so after a
 * repeated deviation, other kinds of fault and the most distant writes come first.
 */
final class FaultQueue {
    /** Each deviation takes a long wait for a retry, so both the distinct and the repeated ones are limited. */
    static final int MAX_DEVIATIONS = 3;
    static final int MAX_REPETITIONS = 6;

    private final List<Fault> all;
    private final List<Fault> pending;
    private final List<Fault> deviating = new ArrayList<>();
    private int repetitions;

    FaultQueue(List<Fault> faults) {
        this.all = faults;
        this.pending = new ArrayList<>(faults);
    }

    boolean hasNext() {
        return !pending.isEmpty() && deviating.size() - repetitions < MAX_DEVIATIONS && repetitions < MAX_REPETITIONS;
    }

    Fault next() {
        Fault next = repetitions == 0
                ? pending.getFirst()
                : pending.stream().min(Comparator.comparingLong(this::deviationsOfItsKind)
                        .thenComparing(this::distanceFromDeviations, Comparator.reverseOrder())).orElseThrow();
        pending.remove(next);
        return next;
    }

    private long deviationsOfItsKind(Fault fault) {
        return deviating.stream().filter(other -> other.kind() == fault.kind()).count();
    }

    private int distanceFromDeviations(Fault fault) {
        int index = all.indexOf(fault);
        return deviating.stream().mapToInt(other -> Math.abs(all.indexOf(other) - index)).min().orElseThrow();
    }

    /** Records a deviation, and whether an earlier fault has caused the same. */
    void deviated(Fault fault, boolean repeated) {
        deviating.add(fault);
        repetitions += repeated ? 1 : 0;
    }

    int deviations() {
        return deviating.size();
    }

    /** Returns the faults that have not been taken. */
    List<Fault> pending() {
        return List.copyOf(pending);
    }
}
