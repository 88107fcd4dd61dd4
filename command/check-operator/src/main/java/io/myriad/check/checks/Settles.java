package io.myriad.check.checks;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.check.launch.Check;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Listing;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;

/** Finds writes that never stop. */
final class Settles {
    private static final int SHOWN_FIELDS = 5;
    private static final int SHOWN_WRITES = 4;

    private Settles() {}

    static Result check(Runs runs) throws IOException, InterruptedException {
        Evidence evidence = new Evidence(Check.SETTLES);
        Obstacles obstacles = Obstacles.of(runs.clean(false));
        evidence.unknowns.addAll(obstacles.reasons());
        evidence.add(evidence.repeated(repetition -> {
            Run run = runs.clean(repetition);
            return Stream
                    .concat(endlessWrites(run, evidence).stream(),
                            Repetition.in(run, runs.limits.quietPeriod(), ApiCall::isRedundant)
                                    .stream()
                                    .map(write -> write.asSuspicion(
                                            "the operator keeps sending a write that changes nothing: ", evidence)))
                    .toList();
        }), obstacles.any());
        return evidence
                .result("Each step had to end with " + runs.limits.quietPeriod().toSeconds() + " s without writes.");
    }

    /** Returns the objects that were still written repeatedly in the second half of a step that did not settle. */
    private static List<Finding> endlessWrites(Run run, Evidence evidence) {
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
            byObject.forEach((object, writes) -> findings.putIfAbsent(object.toString(),
                    evidence.suspect(object.toString(),
                            "the operator keeps writing " + object + " after " + step.title(),
                            List.of(String.format(Locale.ROOT, "%s in the last %.0f s; %s",
                                    Listing.count(writes.size(), "write"),
                                    millis / 2000.0, effect(writes))),
                            writes.subList(Math.max(0, writes.size() - SHOWN_WRITES), writes.size()))));
        }
        return List.copyOf(findings.values());
    }

    private static String effect(List<ApiCall> writes) {
        List<String> fields = writes.stream().map(ApiCall::changed).filter(Objects::nonNull).flatMap(List::stream)
                .distinct().toList();
        if (!fields.isEmpty()) {
            return "what keeps changing: " + Listing.of(fields, SHOWN_FIELDS);
        }
        return writes.stream().anyMatch(ApiCall::isEffective)
                ? "it keeps creating or deleting"
                : "they fail with status " + writes.getLast().code();
    }
}
