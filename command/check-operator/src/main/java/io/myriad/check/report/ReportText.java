package io.myriad.check.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.check.launch.Excerpt;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.Listing;
import io.myriad.files.ControlCharacters;
import io.myriad.terminal.Json;
import io.myriad.terminal.Verdict;

/** The report for a terminal. Its last line is the verdict. */
final class ReportText {
    private static final int SHOWN_OBJECTS = 12;

    private ReportText() {}

    static String of(Report report) {
        List<String> lines = new ArrayList<>();
        Set<Unknown> shown = new HashSet<>();
        for (Result result : report.results()) {
            lines.add(result.check().text() + ": " + result.verdict().text() + ". " + result.covered());
            body(report, result, shown).forEach(line -> lines.add("  " + line));
            lines.add("");
        }
        lines.addAll(common(report));
        lines.add(report.scope());
        lines.add(conclusion(report));
        return lines.stream().map(ControlCharacters::escapeWithinLines).collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns the lines that concern all checks. */
    static List<String> common(Report report) {
        List<String> lines = new ArrayList<>();
        Work work = report.cleanRun();
        if (work != null) {
            lines.add("In a clean run:");
            lines.add("  Created: " + objects(work.created()));
            lines.add("  Changed: " + objects(work.changed()));
            lines.add("  Errors in the operator's log: "
                    + (work.errors().isEmpty() ? "none recognized" : Listing.count(work.errorLines(), "line")));
            work.errors().forEach(line -> lines.add("  " + line));
        }
        report.notes().forEach(note -> lines.add("Note: " + note));
        report.unusedAcceptances().forEach(entry -> lines.add("Unused: " + entry));
        return lines;
    }

    private static String objects(List<String> names) {
        return names.isEmpty() ? "nothing" : Listing.of(names, SHOWN_OBJECTS);
    }

    /**
     * Returns the lines of one check.
     *
     * @param shown the unknowns whose evidence an earlier check has shown; those of this check are added
     */
    static List<String> body(Report report, Result result, Set<Unknown> shown) {
        List<String> lines = new ArrayList<>();
        for (Finding finding : result.findings()) {
            lines.add("Finding: " + finding.message());
            addExcerpt(report, result, finding.excerpt(), lines);
            lines.add("  To accept: {code: " + Finding.code(result.check()) + ", cause: " + Json.of(finding.message())
                    + "}");
        }
        for (Unknown unknown : result.unknowns()) {
            lines.add("Unknown: " + unknown.message()
                    + unknown.assumption().map(value -> " (to accept: --assume " + value + ")").orElse(""));
            if (!unknown.excerpt().equals(Excerpt.NONE) && shown.add(unknown)) {
                addExcerpt(report, result, unknown.excerpt(), lines);
            }
        }
        result.accepted().forEach(each -> lines.add(
                "Accepted: " + each.finding().message() + (each.reason().isEmpty() ? "" : " (" + each.reason() + ")")));
        result.assumed().forEach(unknown -> lines.add("Assumed: " + unknown.message()));
        result.notes().forEach(note -> lines.add("Note: " + note));
        return lines.stream().flatMap(String::lines).toList();
    }

    private static void addExcerpt(Report report, Result result, Excerpt excerpt, List<String> lines) {
        excerpt.details().forEach(detail -> lines.add("  " + detail));
        addSection("Requests:", excerpt.requests(), lines);
        addSection("Operator's log:", excerpt.log(), lines);
        lines.add("  Replay: " + report.replay(result, excerpt));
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
        long accepted = report.results().stream().mapToLong(result -> result.accepted().size()).sum();
        long inconclusive = report.results().stream().filter(result -> result.verdict() == Verdict.INCONCLUSIVE)
                .count();
        return "Verdict: " + report.verdict().text() + ". "
                + (findings == 0 ? "No finding" : Listing.count(findings, "finding"))
                + " in " + Listing.count(report.results().size(), "check")
                + (inconclusive == 0 ? "" : "; " + inconclusive + " inconclusive")
                + (assumed == 0 ? "" : "; " + Listing.count(assumed, "unknown") + " assumed")
                + (accepted == 0 ? "" : "; " + Listing.count(accepted, "finding") + " accepted")
                + (report.skipped().isEmpty() ? "" : "; " + report.skipped().size() + " skipped") + ".";
    }
}
