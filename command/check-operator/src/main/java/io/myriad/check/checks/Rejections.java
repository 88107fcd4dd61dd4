package io.myriad.check.checks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.myriad.check.model.ApiCall;
import io.myriad.check.model.Listing;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.report.Finding;

/** The rule for writes that the server rejects for good. */
final class Rejections {
    /** With these status codes, the same request fails whenever it is repeated. */
    private static final Set<Integer> PERMANENT = Set.of(400, 403, 405, 413, 415, 422);
    /** The messages of failures that only mean that the object has changed, as a conflict does. */
    private static final Pattern OUTDATED = Pattern
            .compile("due to an error in our request|test failed|is being (deleted|terminated)|metadata\\.uid");
    /** Retries within a shorter time may all stem from a cache that has not caught up. */
    private static final long PERSISTENT_MILLIS = 4000;
    private static final int SHOWN_WRITES = 3;

    private Rejections() {}

    /** Returns the attempts of each write that has still not succeeded at the end of a step. */
    static List<List<ApiCall>> standing(Run run, int step) {
        Map<ObjectKey, Map<String, List<ApiCall>>> failures = new TreeMap<>();
        for (ApiCall call : run.callsIn(step).filter(each -> each.isWrite() && !each.lacksPermission()).toList()) {
            Map<String, List<ApiCall>> byAction = failures.computeIfAbsent(call.object(), _ -> new TreeMap<>());
            if (call.code() >= 400 && !call.isRedundant()) {
                byAction.computeIfAbsent(call.action(), _ -> new ArrayList<>()).add(call);
            } else {
                byAction.values().removeIf(attempts -> supersedes(call, attempts.getLast()));
            }
        }
        // A single failure during the deletion is harmless, since its object is gone afterwards.
        boolean applies = run.steps().get(step).action() == Run.Action.APPLY;
        return failures.values().stream().flatMap(byAction -> byAction.values().stream())
                .filter(attempts -> applies
                        ? isPermanent(attempts.getLast()) || isPersistent(attempts)
                        : isPersistent(attempts) && Remains.areOutstanding(run))
                .toList();
    }

    /** An operator may answer a rejection with another verb, or by recreating the object. */
    private static boolean supersedes(ApiCall accepted, ApiCall rejected) {
        return accepted.action().equals(rejected.action()) || accepted.isDeletion()
                || (accepted.isEffective() && accepted.subresource().equals(rejected.subresource()));
    }

    private static boolean isPermanent(ApiCall call) {
        return PERMANENT.contains(call.code()) && !OUTDATED.matcher(call.message()).find();
    }

    private static boolean isPersistent(List<ApiCall> attempts) {
        return attempts.getLast().millis() - attempts.getFirst().millis() >= PERSISTENT_MILLIS;
    }

    /** Returns one suspicion for each verb and object. */
    static List<Finding> in(Run run) {
        Map<String, Finding> findings = new LinkedHashMap<>();
        for (int index = 1; index < run.steps().size(); index++) {
            Run.Step step = run.steps().get(index);
            for (List<ApiCall> attempts : standing(run, index)) {
                ApiCall last = attempts.getLast();
                findings.computeIfAbsent(last.request(), _ -> Excerpts.suspicion(run, last.action(),
                        "after " + step.title() + ", the server rejects a write for good: " + last.request(),
                        List.of(Listing.count(attempts.size(), "attempt") + " in "
                                + (step.endMillis() - attempts.getFirst().millis()) / 1000
                                + " s, the last with status " + last.code()),
                        Excerpts.last(attempts, SHOWN_WRITES)));
            }
        }
        return List.copyOf(findings.values());
    }
}
