package io.myriad.check.report;

import java.util.List;

import io.myriad.check.launch.Check;
import io.myriad.terminal.Verdict;

/**
 * The outcome of one check.
 *
 * @param covered what was run, as a sentence
 * @param unknowns what keeps the check from passing, although it is no certain bug
 * @param notes what does not change the verdict
 */
public record Result(Check check, String covered, List<Finding> findings, List<String> unknowns, List<String> notes) {
    public static Result notRun(Check check, String reason) {
        return new Result(check, "Not run.", List.of(), List.of(reason), List.of());
    }

    public Verdict verdict() {
        return !findings.isEmpty() ? Verdict.PROBLEMS : unknowns.isEmpty() ? Verdict.SAFE : Verdict.INCONCLUSIVE;
    }
}
