package io.myriad.check.report;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import io.myriad.check.launch.Check;
import io.myriad.check.launch.CheckRequest;
import io.myriad.check.launch.Unknown;
import io.myriad.check.model.Fault;
import io.myriad.terminal.Json;
import io.myriad.terminal.Verdict;
import io.myriad.throwaway.findings.JunitXml;

/**
 * The results of the selected checks.
 *
 * @param tried what the runs have covered, as a phrase
 * @param notes remarks on the installation
 */
public record Report(List<Result> results, String tried, List<String> notes,
        CheckRequest.ReplayCommands replayCommands) {
    /** Returns one line with what was tried, and what no check can see. */
    String scope() {
        return "Tried: " + tried + ". Cannot see: other samples, the programs in pods, external systems, slow leaks.";
    }

    public Verdict verdict() {
        return results.stream().map(Result::verdict).max(Comparator.naturalOrder()).orElse(Verdict.INCONCLUSIVE);
    }

    /** Returns the checks that were not selected. */
    List<Check> skipped() {
        return Stream.of(Check.values()).filter(check -> results.stream().noneMatch(result -> result.check() == check))
                .toList();
    }

    String replay(Result result, Finding finding) {
        return finding.fault().equals(Fault.NONE)
                ? replayCommands.check().replace(CheckRequest.ReplayCommands.NAME, result.check().text())
                : replayCommands.fault().replace(CheckRequest.ReplayCommands.NAME, finding.fault().toString());
    }

    /** Returns the report as {@code text}, {@code json} or {@code junit}. */
    public String format(String output) {
        return switch (output) {
            case "json" -> Json.of(asJson()) + "\n";
            case "junit" -> JunitXml.of("myriad check operator", TestCases.of(this));
            default -> ReportText.of(this);
        };
    }

    private record FindingJson(String message, List<String> details, List<String> requests, List<String> log,
            String replay) {}

    private record CheckJson(Check name, Verdict verdict, String covered, List<FindingJson> findings,
            List<String> unknowns, List<String> assumable, List<String> assumed,
            List<String> notes) {}

    private record ReportJson(Verdict verdict, String scope, List<CheckJson> checks, List<Check> skipped,
            List<String> notes) {}

    private ReportJson asJson() {
        return new ReportJson(verdict(), scope(), results.stream().map(result -> new CheckJson(result.check(),
                result.verdict(),
                result.covered(), result.findings().stream().map(finding -> new FindingJson(finding.message(),
                        finding.details(), finding.requests(), finding.log(), replay(result, finding))).toList(),
                messages(result.unknowns()),
                result.unknowns().stream().flatMap(unknown -> unknown.assumption().stream()).distinct().toList(),
                messages(result.assumed()), result.notes())).toList(), skipped(), notes);
    }

    private static List<String> messages(List<Unknown> unknowns) {
        return unknowns.stream().map(Unknown::message).toList();
    }
}
