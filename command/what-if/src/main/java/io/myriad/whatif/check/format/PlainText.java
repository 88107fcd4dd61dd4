package io.myriad.whatif.check.format;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.myriad.files.ControlCharacters;
import io.myriad.terminal.TextTable;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.manifest.ObjectChange;

/** The report for a terminal. */
final class PlainText {
    private static final int ROWS_MAX = 20;

    private PlainText() {}

    static String of(Report report) {
        List<String> parts = new ArrayList<>();
        parts.add(report.runs().stream().map(PlainText::run).collect(Collectors.joining()));
        report.findings().forEach(finding -> parts.add(Sentences.capitalized(finding.severity().text()) + " "
                + Sentences.title(finding) + "\n" + Sentences.details(report, finding).entrySet().stream()
                        .map(line -> "  %-7s %s\n".formatted(line.getKey() + ":", line.getValue()))
                        .collect(Collectors.joining())));
        parts.add(
                Sentences.scope(report).stream().map(line -> line + "\n").collect(Collectors.joining())
                        + (report.assumed().isEmpty()
                                ? ""
                                : "Assumed to exist: " + ControlCharacters.escape(String.join(", ", report.assumed()))
                                        + ".\n")
                        + report.unusedAcceptances().stream()
                                .map(entry -> "Unused: " + ControlCharacters.escape(entry) + ".\n")
                                .collect(Collectors.joining())
                        + Sentences.notChecked(report) + "\n" + Sentences.verdict(report) + "\n");
        parts.removeIf(String::isEmpty);
        return String.join("\n", parts);
    }

    private static String run(Report.Run run) {
        List<ObjectChange> changes = Sentences.listed(run);
        TextTable table = new TextTable("RESULT", "OBJECT", "MANIFEST");
        changes.stream().limit(ROWS_MAX)
                .forEach(change -> table.row(change.result().text(), Sentences.object(change), change.place()));
        return ControlCharacters.escape(Sentences.capitalized(run.name())) + ": " + Sentences.counts(run) + ".\n"
                + (changes.isEmpty() ? "" : table.toString().indent(2))
                + (changes.size() > ROWS_MAX
                        ? "  ... and " + (changes.size() - ROWS_MAX) + " more; --output json has all\n"
                        : "");
    }
}
