package io.myriad.check.checks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Fault;
import io.myriad.check.model.Run;

/** Chooses the faults for a check from the requests of a clean run. */
final class FaultChoice {
    private FaultChoice() {}

    /** Returns a crash after each write that has changed something. */
    static List<Fault> crashes(Run clean) {
        return IntStream.rangeClosed(1, (int) clean.calls().stream().filter(ApiCall::isEffective).count())
                .mapToObj(write -> Fault.at(Fault.Kind.CRASH, write)).toList();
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
        clean.calls().stream().filter(call -> call.has(ApiCall.Trait.CONDITIONAL)).map(ApiCall::resource).forEach(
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
