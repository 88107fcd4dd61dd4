package io.myriad.check.report;

import java.util.List;

import io.myriad.check.launch.Check;
import io.myriad.check.launch.Unknown;
import io.myriad.terminal.Verdict;

/**
 * The outcome of one check.
 *
 * @param covered what was run, as a sentence
 * @param accepted the findings that the user has accepted
 * @param unknowns what keeps the check from passing, although it is no certain bug
 * @param assumed the unknowns that the user has accepted
 * @param notes what does not change the verdict
 */
public record Result(Check check, String covered, List<Finding> findings, List<Accepted> accepted,
        List<Unknown> unknowns, List<Unknown> assumed,
        List<String> notes) {
    /** A finding that does not decide the verdict, with the reason that the user gave. */
    public record Accepted(Finding finding, String reason) {}

    public Verdict verdict() {
        return !findings.isEmpty() ? Verdict.PROBLEMS : unknowns.isEmpty() ? Verdict.SAFE : Verdict.INCONCLUSIVE;
    }
}
