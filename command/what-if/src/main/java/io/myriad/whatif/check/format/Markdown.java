package io.myriad.whatif.check.format;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.myriad.files.ControlCharacters;
import io.myriad.whatif.check.Report;

/** The report for a pull request. The user's text is in code spans, where it can be no link, mention or markup. */
final class Markdown {
    /** Keeps the report within the size of a comment. */
    private static final int ROWS_MAX = 50;
    private static final Pattern BACKTICKS = Pattern.compile("`+");

    private Markdown() {}

    static String of(Report report) {
        StringBuilder text = new StringBuilder(
                "## Myriad: check of manifests\n\n**" + Sentences.verdict(report) + "**\n\n");
        list(text, report.findings(), finding -> "**" + Sentences.capitalized(finding.severity().text()) + "** "
                + code(Sentences.title(finding)) + Sentences.details(report, finding).entrySet().stream()
                        .map(line -> "\n  - " + line.getKey() + ": "
                                + (line.getKey().equals("Fix") ? line.getValue() : code(line.getValue())))
                        .collect(Collectors.joining()));
        for (Report.Run run : report.runs()) {
            text.append(code(run.name())).append(": ").append(Sentences.counts(run)).append(".\n\n");
            list(text, Sentences.listed(run),
                    change -> change.result().text() + " " + code(Sentences.object(change)) + " in "
                            + code(change.place()));
        }
        Sentences.scope(report).forEach(line -> text.append(line).append("\n\n"));
        if (!report.assumed().isEmpty()) {
            text.append("Assumed to exist:\n\n");
            list(text, report.assumed(), Markdown::code);
        }
        list(text, report.unusedAcceptances(), entry -> "Unused: " + code(entry));
        return text + Sentences.notChecked(report) + "\n";
    }

    private static <T> void list(StringBuilder text, List<T> items, Function<T, String> format) {
        items.stream().limit(ROWS_MAX).forEach(item -> text.append("- ").append(format.apply(item)).append('\n'));
        if (items.size() > ROWS_MAX) {
            text.append("- and ").append(items.size() - ROWS_MAX).append(" more\n");
        }
        text.append(items.isEmpty() ? "" : "\n");
    }

    private static String code(String text) {
        int longest = BACKTICKS.matcher(text).results().mapToInt(run -> run.end() - run.start()).max().orElse(0);
        String fence = "`".repeat(longest + 1);
        String padding = longest == 0 ? "" : " ";
        return fence + padding + ControlCharacters.escape(text) + padding + fence;
    }
}
