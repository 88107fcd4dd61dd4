package io.myriad.whatif.verdict;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.myriad.terminal.UserError;
import io.myriad.terminal.Verdict;

/**
 * What the user accepts.
 *
 * @param assumed the kinds of unknowns that are accepted as a whole
 * @param named the webhooks and objects whose unknowns of a kind are accepted
 * @param onlyNew whether the problems that existed before the change are ignored
 */
public record Policy(Set<Unknown.Kind> assumed, Map<Unknown.Kind, List<String>> named, boolean onlyNew) {
    /** Parses the values of {@code --assume}, each a kind or {@code KIND=NAME}. */
    public static Policy of(List<String> assumptions, boolean onlyNew) {
        Set<Unknown.Kind> assumed = EnumSet.noneOf(Unknown.Kind.class);
        Map<Unknown.Kind, List<String>> named = new EnumMap<>(Unknown.Kind.class);
        for (String assumption : assumptions) {
            String[] parts = assumption.split("=", 2);
            Unknown.Kind kind = Unknown.Kind.of(parts[0]);
            if (parts.length == 1) {
                assumed.add(kind);
            } else if (parts[1].isBlank()) {
                throw new UserError("--assume: '" + assumption + "' lacks the name of a webhook or object");
            } else {
                named.computeIfAbsent(kind, first -> new ArrayList<>()).add(parts[1]);
            }
        }
        return new Policy(assumed, named, onlyNew);
    }

    /** Whether an unknown about a subject is accepted. A name may leave out the file, the kind and the namespace. */
    public boolean assumes(Unknown.Kind kind, String subject) {
        return assumed.contains(kind) || named.getOrDefault(kind, List.of()).stream()
                .anyMatch(name -> subject.equals(name) || subject.endsWith(" " + name) || subject.endsWith("/" + name));
    }

    private boolean assumes(Doubt doubt) {
        List<String> subjects = doubt.remark().subjects();
        return assumed.contains(doubt.kind())
                || (!subjects.isEmpty() && subjects.stream().allMatch(subject -> assumes(doubt.kind(), subject)));
    }

    /** Returns the problems that decide the verdict. With an assumed unknown, the copy's result counts as it is. */
    List<Problem> decisive(List<Problem> problems, List<Doubt> doubts) {
        List<Doubt> open = doubts.stream().filter(doubt -> !assumes(doubt)).toList();
        return problems.stream().filter(problem -> !(onlyNew && problem.preexisting()))
                .filter(problem -> open.stream().noneMatch(doubt -> doubt.explains().test(problem.object()))).toList();
    }

    List<Unknown> unknowns(List<Doubt> doubts) {
        return doubts.stream().flatMap(this::unknowns).distinct().sorted(Comparator.comparing(Unknown::kind)).toList();
    }

    /** Divides a doubt into the subjects that are accepted and the others. */
    private Stream<Unknown> unknowns(Doubt doubt) {
        Remark remark = doubt.remark();
        if (remark.subjects().isEmpty()) {
            return Stream.of(new Unknown(doubt.kind(), remark, assumes(doubt)));
        }
        return Stream.of(false, true).flatMap(accepted -> Remark
                .about(remark.text(),
                        remark.subjects().stream().filter(subject -> assumes(doubt.kind(), subject) == accepted))
                .map(part -> new Unknown(doubt.kind(), part, accepted)).stream());
    }

    static Verdict verdict(List<Problem> decisive, List<Unknown> unknowns) {
        if (!decisive.isEmpty()) {
            return Verdict.PROBLEMS;
        }
        return unknowns.stream().allMatch(Unknown::assumed) ? Verdict.SAFE : Verdict.INCONCLUSIVE;
    }
}
