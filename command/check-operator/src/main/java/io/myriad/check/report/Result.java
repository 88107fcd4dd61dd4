package io.myriad.check.report;

import java.util.List;

import io.myriad.check.launch.Check;
import io.myriad.check.launch.Unknown;
import io.myriad.terminal.Verdict;

/**
 * The outcome of one check.
 *
 * @param covered what was run, as a sentence
 * @param unknowns what keeps the check from passing, although it is no certain bug
 * @param assumed the unknowns that the user has accepted
 * @param notes what does not change the verdict
 */
public record Result(Check check, String covered, List<Finding> findings, List<Unknown> unknowns, List<Unknown> assumed,
        List<String> notes) {

    public Verdict verdict() {
        return !findings.isEmpty() ? Verdict.PROBLEMS : unknowns.isEmpty() ? Verdict.SAFE : Verdict.INCONCLUSIVE;
    }
}
