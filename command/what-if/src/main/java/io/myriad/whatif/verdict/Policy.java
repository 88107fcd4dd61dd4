package io.myriad.whatif.verdict;

import java.util.Comparator;
import java.util.List;
import java.util.Set;

import io.myriad.terminal.Verdict;

/**
 * What the user accepts.
 *
 * @param onlyNew whether the problems that existed before the change are ignored
 */
public record Policy(Set<Unknown.Kind> assumed, boolean onlyNew) {
    /** Returns the problems that decide the verdict. With an assumed unknown, the copy's result counts as it is. */
    List<Problem> decisive(List<Problem> problems, List<Doubt> doubts) {
        return problems.stream().filter(problem -> !(onlyNew && problem.preexisting()))
                .filter(problem -> doubts.stream()
                        .noneMatch(doubt -> !assumed.contains(doubt.kind()) && doubt.explains().test(problem.object())))
                .toList();
    }

    List<Unknown> unknowns(List<Doubt> doubts) {
        return doubts.stream().map(
                doubt -> new Unknown(doubt.kind(), doubt.message(), doubt.kind().resolution(),
                        assumed.contains(doubt.kind())))
                .distinct().sorted(Comparator.comparing(Unknown::kind)).toList();
    }

    static Verdict verdict(List<Problem> decisive, List<Unknown> unknowns) {
        if (!decisive.isEmpty()) {
            return Verdict.PROBLEMS;
        }
        return unknowns.stream().allMatch(Unknown::assumed) ? Verdict.SAFE : Verdict.INCONCLUSIVE;
    }
}
