package io.myriad.whatif.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;

import io.myriad.terminal.Verdict;
import io.myriad.throwaway.findings.Acceptance;
import io.myriad.whatif.manifest.ObjectChange;

/**
 * The result of {@code check manifests}. Its components are the fields of the JSON output.
 *
 * @param findings the heaviest first
 * @param files the changed files; none without an old revision
 * @param assumed the objects, nodes and values that are taken to exist elsewhere
 * @param unusedAcceptances describes the entries of the file of accepted findings that match no finding
 */
public record Report(Verdict verdict, List<Finding> findings, List<Run> runs, List<ChangedFile> files,
        List<String> assumed, String notChecked,
        List<String> unusedAcceptances) {
    private static final String NOT_CHECKED = "images, the programs in them, and webhooks, none of which run";

    /**
     * One deployment of the new revision.
     *
     * @param name what was done, and with which file of values
     * @param upgrade false for an installation
     * @param repeated whether it installs what the run before it has upgraded to
     */
    public record Run(String name, boolean upgrade, @JsonIgnore boolean repeated, List<ObjectChange> changes,
            @JsonIgnore List<Finding> findings) {}

    /** A file that the change adds, edits or deletes. */
    public record ChangedFile(String path, State state) {
        /** What became of a file. */
        public enum State {
            EXAMINED,
            /** It is neither a manifest nor the input of one. */
            NO_MANIFEST,
            /** A finding says why. */
            NOT_EXAMINED;

            @JsonValue
            public String text() {
                return name().toLowerCase(Locale.ROOT).replace('_', '-');
            }
        }
    }

    /**
     * Merges the findings of all runs, and applies the acceptances.
     *
     * @param others the findings that belong to no run
     */
    public static Report of(List<Run> runs, List<Finding> others, List<ChangedFile> files, Collection<String> assumed,
            List<Acceptance> acceptances) {
        // Environments have objects of the same name in different files.
        Map<List<Object>, Finding> merged = new LinkedHashMap<>();
        others.forEach(finding -> merged.putIfAbsent(List.of(finding.identity(), finding.place()), finding));
        runs.forEach(
                run -> run.findings.forEach(finding -> merged.merge(List.of(finding.identity(), finding.place()),
                        finding.in(List.of(run.name)),
                        (first, next) -> (next.severity().compareTo(first.severity()) < 0 ? next : first)
                                .in(Stream.concat(first.runs().stream(), next.runs().stream()).distinct().toList()))));
        List<Finding> findings = new ArrayList<>();
        merged.values()
                .forEach(finding -> findings.add(acceptances.stream().filter(one -> one.covers(finding.subject()))
                        .findFirst()
                        .map(one -> finding.as(Finding.Severity.ACCEPTED).explained(finding.cause(), one.reason()))
                        .orElse(finding)));
        boolean problems = has(findings, Finding.Severity.PROBLEM);
        findings.removeIf(finding -> problems && finding.code() == Code.INCOMPLETE);
        findings.sort(
                Comparator.comparing(Finding::severity).thenComparing(Finding::code).thenComparing(Finding::object));
        return new Report(
                problems
                        ? Verdict.PROBLEMS
                        : has(findings, Finding.Severity.UNKNOWN) ? Verdict.INCONCLUSIVE : Verdict.SAFE,
                findings, runs, files, assumed.stream().distinct().sorted().toList(), NOT_CHECKED,
                Acceptance.unused(acceptances, findings.stream().map(Finding::subject).toList()));
    }

    private static boolean has(List<Finding> findings, Finding.Severity severity) {
        return findings.stream().anyMatch(finding -> finding.severity() == severity);
    }

    /** Returns the number of findings of a severity. */
    public long count(Finding.Severity severity) {
        return findings.stream().filter(finding -> finding.severity() == severity).count();
    }
}
