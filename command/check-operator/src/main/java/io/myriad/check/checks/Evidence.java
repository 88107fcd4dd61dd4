package io.myriad.check.checks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.check.launch.Assumptions;
import io.myriad.check.launch.Check;
import io.myriad.check.launch.Excerpt;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.Listing;
import io.myriad.check.report.Finding;
import io.myriad.check.report.Result;
import io.myriad.throwaway.findings.Acceptance;

/** Collects the result of one check. A suspicion becomes a finding only if a second run shows it too. */
final class Evidence {

    private static final int MAX_FINDINGS = 10;

    final List<Finding> findings = new ArrayList<>();
    final List<Unknown> unknowns = new ArrayList<>();
    final Set<String> notes = new LinkedHashSet<>();
    private final Check check;
    private final Assumptions assumptions;
    private final List<Acceptance> acceptances;
    private final Map<String, Result.Accepted> acceptedByMessage = new LinkedHashMap<>();

    /** Looks for bugs in a run or in its repetition. */
    interface Search {
        List<Finding> in(boolean repetition) throws IOException, InterruptedException;
    }

    Evidence(Check check, Assumptions assumptions, List<Acceptance> acceptances) {
        this.acceptances = acceptances;
        this.check = check;
        this.assumptions = assumptions;
    }

    /** Returns the suspicions that repeat, and records the others as unknown. */
    List<Finding> repeated(Search search) throws IOException, InterruptedException {
        List<Finding> suspected = search.in(false);
        if (suspected.isEmpty()) {
            return List.of();
        }
        List<Finding> again = search.in(true);
        Set<String> inBoth = new HashSet<>(subjects(suspected));
        inBoth.retainAll(subjects(again));
        Stream.concat(suspected.stream(), again.stream()).filter(finding -> !inBoth.contains(finding.subject()))
                .filter(finding -> !accept(finding)).forEach(finding -> unknowns.add(Unknown.Kind.UNREPEATED
                        .of("seen in one of two runs: " + finding.message()).with(finding.excerpt())));
        return suspected.stream().filter(finding -> inBoth.contains(finding.subject())).toList();
    }

    private static Set<String> subjects(List<Finding> findings) {
        return findings.stream().map(Finding::subject).collect(Collectors.toSet());
    }

    /** Adds findings, or records them as unknown if something that the cluster lacks would explain them. */
    void add(List<Finding> confirmed, boolean explainable) {
        for (Finding finding : confirmed) {
            if (accept(finding)) {
                continue;
            }
            if (explainable) {
                unknowns.add(Unknown.Kind.NO_RESULT.of("possibly a consequence: " + finding.message())
                        .with(finding.excerpt()));
            } else {
                findings.add(finding);
            }
        }
    }

    /** Records a finding as accepted if an entry of the user's file covers it, and returns whether one does. */
    boolean accept(Finding finding) {
        Optional<Acceptance> entry = acceptances.stream().filter(each -> each.covers(finding.asSubjectOf(check)))
                .findFirst();
        entry.ifPresent(
                each -> acceptedByMessage.putIfAbsent(finding.message(), new Result.Accepted(finding, each.reason())));
        return entry.isPresent();
    }

    Result notRun(String reason, Excerpt excerpt) {
        unknowns.add(Unknown.Kind.NO_RESULT.of(reason).with(excerpt));
        return result("Not run.");
    }

    Result incomplete(String reason) {
        unknowns.add(Unknown.Kind.NO_RESULT.of(reason));
        return result("Not completed.");
    }

    Result result(String covered) {
        if (findings.size() > MAX_FINDINGS) {
            notes.add(Listing.count(findings.size() - MAX_FINDINGS, "further finding") + " not shown");
        }
        Set<String> seen = new HashSet<>();
        List<Unknown> distinct = unknowns.stream().filter(unknown -> seen.add(unknown.message())).toList();
        return new Result(check, covered, findings.stream().limit(MAX_FINDINGS).toList(),
                List.copyOf(acceptedByMessage.values()),
                distinct.stream().filter(unknown -> !assumptions.accepts(unknown)).toList(),
                distinct.stream().filter(assumptions::accepts).toList(),
                List.copyOf(notes));
    }
}
