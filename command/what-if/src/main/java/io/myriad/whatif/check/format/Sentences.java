package io.myriad.whatif.check.format;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.files.ControlCharacters;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.manifest.ObjectChange;

/** The sentences that several formats share. */
final class Sentences {
    private Sentences() {}

    /** Returns the verdict with the numbers of findings. */
    static String verdict(Report report) {
        String counts = Stream.of(Finding.Severity.values()).filter(severity -> report.count(severity) > 0)
                .map(severity -> report.count(severity) + " " + severity.text()
                        + (report.count(severity) == 1 || severity == Finding.Severity.ACCEPTED ? "" : "s"))
                .collect(Collectors.joining(", "));
        return "Verdict: " + report.verdict().text() + ". " + (counts.isEmpty() ? "No findings" : counts) + ".";
    }

    /** Returns the sentences about the changed files, and about a change that affects nothing. */
    static List<String> scope(Report report) {
        String counts = report.files().stream()
                .collect(Collectors.groupingBy(Report.ChangedFile::state, TreeMap::new, Collectors.counting()))
                .entrySet().stream().map(count -> count.getValue() + " " + switch (count.getKey()) {
                    case EXAMINED -> "examined";
                    case NO_MANIFEST -> "unrelated to manifests";
                    case NOT_EXAMINED -> "not examined";
                }).collect(Collectors.joining(", "));
        return Stream.of(counts.isEmpty() ? "" : "Changed files: " + counts + ".",
                report.runs().isEmpty() && report.findings().isEmpty()
                        ? "The change affects no chart, kustomization or manifest."
                        : "")
                .filter(sentence -> !sentence.isEmpty()).toList();
    }

    static String notChecked(Report report) {
        return "Not checked: " + report.notChecked() + ".";
    }

    /** Returns the numbers of objects by the effect of a run. */
    static String counts(Report.Run run) {
        return run.changes().isEmpty()
                ? "no objects"
                : run.changes().stream()
                        .collect(Collectors.groupingBy(ObjectChange::result, TreeMap::new, Collectors.counting()))
                        .entrySet().stream()
                        .map(count -> count.getValue() + " " + count.getKey().text().replace('-', ' '))
                        .collect(Collectors.joining(", "));
    }

    /** Returns the changes of a run that are worth a line. The installation after an upgrade would only repeat them. */
    static List<ObjectChange> listed(Report.Run run) {
        return run.repeated()
                ? List.of()
                : run.changes().stream().filter(change -> change.result() != ObjectChange.Result.UNCHANGED
                        && change.result() != ObjectChange.Result.SKIPPED).toList();
    }

    static String object(ObjectChange change) {
        return new Key(change.object().kind(), change.object().namespace(), change.object().name()).toString();
    }

    /** Returns the label and the text of each line that describes a finding. */
    static Map<String, String> details(Report report, Finding finding) {
        Map<String, String> details = new LinkedHashMap<>();
        details.put("Place", finding.place().toString());
        details.put("Cause", finding.cause());
        details.put("In", report.runs().size() > 1 ? String.join("; ", finding.runs()) : "");
        details.put(finding.severity() == Finding.Severity.ACCEPTED ? "Reason" : "Fix", finding.resolution());
        details.values().removeIf(String::isEmpty);
        details.replaceAll((_, text) -> ControlCharacters.escape(text));
        return details;
    }

    /** Returns the code and the object of a finding. */
    static String title(Finding finding) {
        return finding.code().text()
                + (finding.object().isEmpty() ? "" : ": " + ControlCharacters.escape(finding.object()));
    }

    static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
