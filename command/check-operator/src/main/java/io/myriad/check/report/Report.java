package io.myriad.check.report;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.check.launch.Check;
import io.myriad.check.launch.CheckRequest;
import io.myriad.check.launch.Excerpt;
import io.myriad.check.launch.Fault;
import io.myriad.check.launch.Unknown;
import io.myriad.terminal.Json;
import io.myriad.terminal.Verdict;
import io.myriad.throwaway.findings.JunitXml;

/**
 * The results of the selected checks.
 *
 * @param tried what the runs have covered, as a phrase
 * @param cleanRun null if the first run has not finished
 * @param notes remarks on the installation
 * @param unusedAcceptances describes the entries of the file of accepted findings that match no finding
 */
public record Report(List<Result> results, String tried, @Nullable Work cleanRun, List<String> notes,
        List<String> unusedAcceptances,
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

    String replay(Result result, Excerpt excerpt) {
        return excerpt.fault().equals(Fault.NONE)
                ? replayCommands.check().replace(CheckRequest.ReplayCommands.NAME, result.check().text())
                : replayCommands.fault().replace(CheckRequest.ReplayCommands.NAME, excerpt.fault().toString());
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

    private record AcceptedJson(FindingJson finding, String reason) {}

    /** @param unknownDetails the evidence of each of {@code unknowns}, in the same order */
    private record CheckJson(Check name, Verdict verdict, String covered, List<FindingJson> findings,
            List<AcceptedJson> accepted, List<String> unknowns, List<FindingJson> unknownDetails,
            List<String> assumable, List<String> assumed, List<String> notes) {}

    private record ReportJson(Verdict verdict, String scope, List<CheckJson> checks, List<Check> skipped,
            @Nullable Work cleanRun, List<String> notes, List<String> unusedAcceptances) {}

    private ReportJson asJson() {
        return new ReportJson(verdict(), scope(), results.stream().map(this::asJson).toList(), skipped(), cleanRun,
                notes, unusedAcceptances);
    }

    private CheckJson asJson(Result result) {
        Function<Finding, FindingJson> json = finding -> asJson(result, finding.message(), finding.excerpt());
        return new CheckJson(result.check(), result.verdict(), result.covered(),
                result.findings().stream().map(json).toList(),
                result.accepted().stream().map(each -> new AcceptedJson(json.apply(each.finding()), each.reason()))
                        .toList(),
                messages(result.unknowns()),
                result.unknowns().stream().map(unknown -> asJson(result, unknown.message(), unknown.excerpt()))
                        .toList(),
                result.unknowns().stream().flatMap(unknown -> unknown.assumption().stream()).distinct().toList(),
                messages(result.assumed()), result.notes());
    }

    private FindingJson asJson(Result result, String message, Excerpt excerpt) {
        return new FindingJson(message, excerpt.details(), excerpt.requests(), excerpt.log(), replay(result, excerpt));
    }

    private static List<String> messages(List<Unknown> unknowns) {
        return unknowns.stream().map(Unknown::message).toList();
    }
}
