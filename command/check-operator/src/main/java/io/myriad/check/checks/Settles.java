package io.myriad.check.checks;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.myriad.check.launch.Check;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Listing;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;

/** Finds writes that never stop, or that the server rejects for good. */
final class Settles {
    private static final int SHOWN_FIELDS = 5;
    private static final int SHOWN_WRITES = 4;

    private Settles() {}

    static Result check(Runs runs) throws IOException, InterruptedException {
        Evidence evidence = runs.evidence(Check.SETTLES);
        Obstacles obstacles = runs.obstacles();
        // A rejection or a hot loop explains why a sample is not ready, not the other way round.
        evidence.add(evidence.repeated(repetition -> Rejections.in(runs.clean(repetition))), obstacles.blocked());
        // Only finished steps are examined for hot loops, so an exit came later and explains none.
        evidence.add(evidence.repeated(repetition -> endlessWrites(runs.clean(repetition))),
                obstacles.lacksSomething());
        // An operator may poll with such writes while it waits for something.
        evidence.add(
                evidence.repeated(repetition -> redundantWrites(runs.clean(repetition), runs.limits.quietPeriod())),
                obstacles.any());
        return evidence
                .result("Each step had to end with " + runs.limits.quietPeriod().toSeconds() + " s without writes.");
    }

    private static List<Finding> redundantWrites(Run run, Duration quietPeriod) {
        return Repetition.in(run, quietPeriod, ApiCall::isRedundant).stream()
                .map(write -> write.asSuspicion("the operator keeps sending a write that changes nothing: ", run))
                .toList();
    }

    /** Returns the objects that were still written repeatedly in the second half of a step that did not settle. */
    private static List<Finding> endlessWrites(Run run) {
        Map<String, Finding> findings = new LinkedHashMap<>();
        for (int index = 1; index < run.steps().size(); index++) {
            Run.Step step = run.steps().get(index);
            if (step.settled()) {
                continue;
            }
            long millis = step.endMillis() - run.steps().get(index - 1).endMillis();
            List<ApiCall> late = run.callsIn(index).filter(
                    call -> call.isWrite() && !call.isRedundant() && call.millis() > step.endMillis() - millis / 2)
                    .toList();
            Map<ObjectKey, List<ApiCall>> byObject = late.stream()
                    .collect(Collectors.groupingBy(ApiCall::object, TreeMap::new, Collectors.toList()));
            byObject.values().removeIf(writes -> writes.size() < 2);
            if (byObject.isEmpty() && !late.isEmpty()) {
                // Each write has another name.
                ObjectKey collection = late.getLast().object().named("");
                byObject.put(collection,
                        late.stream().filter(call -> call.object().named("").equals(collection)).toList());
            }
            Rejections.standing(run, index).forEach(attempts -> byObject.remove(attempts.getLast().object()));
            byObject.forEach((object, writes) -> findings.putIfAbsent(object.toString(),
                    Excerpts.suspicion(run, object.toString(),
                            "the operator keeps writing " + object + " after " + step.title(),
                            List.of(String.format(Locale.ROOT, "%s in the last %.0f s; %s",
                                    Listing.count(writes.size(), "write"),
                                    millis / 2000.0, effect(writes))),
                            Excerpts.last(writes, SHOWN_WRITES))));
        }
        return List.copyOf(findings.values());
    }

    private static String effect(List<ApiCall> writes) {
        List<String> fields = writes.stream().map(ApiCall::change).filter(Objects::nonNull)
                .flatMap(change -> change.fields().stream())
                .distinct().toList();
        if (!fields.isEmpty()) {
            return "what keeps changing: " + Listing.of(fields, SHOWN_FIELDS);
        }
        return writes.stream().anyMatch(ApiCall::isEffective)
                ? "it keeps creating or deleting"
                : "they fail with status " + writes.getLast().code();
    }
}
