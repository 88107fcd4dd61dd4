package io.myriad.check.checks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.myriad.check.launch.Fault;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Run;

/** Chooses the faults for a check from the requests of a clean run. */
final class FaultChoice {
    private FaultChoice() {}

    /** Returns a crash after each write that has changed something, and a downtime during each step and a deletion of children. */
    static List<Fault> crashes(Run clean) {
        List<Fault> faults = new ArrayList<>();
        IntStream.rangeClosed(1, effectiveWrites(clean))
                .forEach(write -> faults.add(Fault.at(Fault.Kind.CRASH, write)));
        IntStream.range(1, clean.steps().size()).forEach(step -> faults.add(Fault.at(Fault.Kind.DOWN, step)));
        if (!clean.children().isEmpty()) {
            faults.add(Fault.DOWN_CHILDREN);
        }
        return faults;
    }

    private static int effectiveWrites(Run run) {
        return (int) run.calls().stream().filter(ApiCall::isEffective).count();
    }

    /** Returns the resource of each write that a conflict can be injected into. */
    private static Stream<String> conditionalWrites(Run run) {
        return run.calls().stream().filter(call -> call.has(ApiCall.Trait.CONDITIONAL) && call.code() != 404)
                .map(ApiCall::resource);
    }

    /**
     * Returns the fault for another attempt, after a run has ended before the fault's write. Depending on timing, an
     * operator merges successive updates of an object. If the run has made each kind of write that the clean runs have in
     * common, the fault moves to its last write.
     */
    static Fault afterMiss(Fault fault, Run missed, List<Run> clean) {
        int last = switch (fault.kind()) {
            case CRASH, OUTAGE -> effectiveWrites(missed);
            case CONFLICT -> (int) conditionalWrites(missed).filter(fault.resource()::equals).count();
            case NONE, DOWN, DELAY, EXPIRE -> 0;
        };
        Set<String> common = distinctWrites(clean.getFirst());
        clean.forEach(run -> common.retainAll(distinctWrites(run)));
        return last > 0 && last < fault.write() && distinctWrites(missed).containsAll(common)
                ? new Fault(fault.kind(), fault.resource(), last)
                : fault;
    }

    private static Set<String> distinctWrites(Run run) {
        return run.calls().stream().filter(ApiCall::isEffective).map(ApiCall::request)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * Returns late and expired watches for each resource that changes, an outage after the first and the last write of
     * each step, and a conflict for each conditional write.
     */
    static List<Fault> staleness(Run clean) {
        List<Fault> faults = new ArrayList<>();
        clean.changingWatches().stream().filter(resource -> !resource.matches("(leases|events)(\\..*)?")).sorted()
                .forEach(resource -> faults.addAll(
                        List.of(Fault.of(Fault.Kind.DELAY, resource), Fault.of(Fault.Kind.EXPIRE, resource))));
        List<ApiCall> writes = clean.calls().stream().filter(ApiCall::isEffective).toList();
        for (int i = 0; i < writes.size(); i++) {
            int step = writes.get(i).step();
            if (i == 0 || i == writes.size() - 1 || writes.get(i - 1).step() != step
                    || writes.get(i + 1).step() != step) {
                faults.add(Fault.at(Fault.Kind.OUTAGE, i + 1));
            }
        }
        // Counted for each resource, because the number of status updates and their retries differs between runs.
        Map<String, Integer> updates = new HashMap<>();
        conditionalWrites(clean).forEach(
                resource -> faults
                        .add(new Fault(Fault.Kind.CONFLICT, resource, updates.merge(resource, 1, Integer::sum))));
        return faults;
    }

    /** Returns at most this many faults, evenly spread. */
    static List<Fault> spread(List<Fault> faults, int limit) {
        return faults.size() <= limit
                ? faults
                : IntStream.range(0, limit).mapToObj(i -> faults.get(i * faults.size() / limit)).toList();
    }
}
