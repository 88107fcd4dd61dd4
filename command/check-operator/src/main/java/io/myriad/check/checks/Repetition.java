package io.myriad.check.checks;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;

/**
 * A request that is sent again and again during the quiet period at the end of a step, although nothing changes.
 *
 * @param calls at least two, in the order of time
 */
record Repetition(List<ApiCall> calls) {
    private static final int MIN_CALLS = 3;

    /** Returns each request once, from the first step in which it repeats. */
    static Collection<Repetition> in(Run run, Duration quietPeriod, Predicate<ApiCall> kind) {
        Map<String, Repetition> found = new LinkedHashMap<>();
        for (int index = 1; index < run.steps().size(); index++) {
            Run.Step step = run.steps().get(index);
            // The first part of the period may still have reactions to the last write.
            long fromMillis = step.endMillis() - quietPeriod.toMillis() * 9 / 10;
            run.callsIn(index)
                    .filter(call -> step.settled() && step.action() == Run.Action.APPLY && call.millis() > fromMillis)
                    .filter(kind).collect(Collectors.groupingBy(ApiCall::request, TreeMap::new, Collectors.toList()))
                    .forEach((request, calls) -> {
                        Repetition repetition = new Repetition(calls);
                        if (calls.size() >= MIN_CALLS && repetition.spanMillis() > quietPeriod.toMillis() / 2) {
                            found.putIfAbsent(request, repetition);
                        }
                    });
        }
        return found.values();
    }

    private long spanMillis() {
        return calls.getLast().millis() - calls.getFirst().millis();
    }

    /** Returns a suspicion whose message ends with the request. */
    Finding asSuspicion(String message, Run run) {
        String request = calls.getFirst().request();
        return Excerpts.suspicion(run, request, message + request,
                List.of(String.format(Locale.ROOT, "every %.1f s, while nothing changes",
                        spanMillis() / 1000.0 / (calls.size() - 1))),
                calls.subList(0, MIN_CALLS));
    }
}
