package io.myriad.check.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.myriad.check.model.Listing;
import io.myriad.files.ControlCharacters;
import io.myriad.terminal.Verdict;

/** The report for a terminal. Its last line is the verdict. */
final class ReportText {
    private ReportText() {}

    static String of(Report report) {
        List<String> lines = new ArrayList<>();
        for (Result result : report.results()) {
            lines.add(result.check().text() + ": " + result.verdict().text() + ". " + result.covered());
            body(report, result).forEach(line -> lines.add("  " + line));
            lines.add("");
        }
        report.notes().forEach(note -> lines.add("Note: " + note));
        lines.add(report.scope());
        lines.add(conclusion(report));
        return lines.stream().map(ControlCharacters::escapeWithinLines).collect(Collectors.joining("\n", "", "\n"));
    }

    static List<String> body(Report report, Result result) {
        List<String> lines = new ArrayList<>();
        for (Finding finding : result.findings()) {
            lines.add("Finding: " + finding.message());
            finding.details().forEach(detail -> lines.add("  " + detail));
            addSection("Requests:", finding.requests(), lines);
            addSection("Operator's log:", finding.log(), lines);
            lines.add("  Replay: " + report.replay(result, finding));
        }
        result.unknowns().forEach(unknown -> lines.add("Unknown: " + unknown.message()
                + unknown.assumption().map(value -> " (to accept: --assume " + value + ")").orElse("")));
        result.assumed().forEach(unknown -> lines.add("Assumed: " + unknown.message()));
        result.notes().forEach(note -> lines.add("Note: " + note));
        return lines.stream().flatMap(String::lines).toList();
    }

    private static void addSection(String title, List<String> content, List<String> lines) {
        if (!content.isEmpty()) {
            lines.add("  " + title);
            content.forEach(line -> lines.add("  " + line));
        }
    }

    private static String conclusion(Report report) {
        long assumed = report.results().stream().flatMap(result -> result.assumed().stream()).distinct().count();
        long findings = report.results().stream().mapToLong(result -> result.findings().size()).sum();
        long inconclusive = report.results().stream().filter(result -> result.verdict() == Verdict.INCONCLUSIVE)
                .count();
        return "Verdict: " + report.verdict().text() + ". "
                + (findings == 0 ? "No finding" : Listing.count(findings, "finding"))
                + " in " + Listing.count(report.results().size(), "check")
                + (inconclusive == 0 ? "" : "; " + inconclusive + " inconclusive")
                + (assumed == 0 ? "" : "; " + Listing.count(assumed, "unknown") + " assumed")
                + (report.skipped().isEmpty() ? "" : "; " + report.skipped().size() + " skipped") + ".";
    }
}
