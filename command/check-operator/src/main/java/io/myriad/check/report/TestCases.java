package io.myriad.check.report;

import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

import io.myriad.throwaway.findings.JunitXml;

/** The report for CI servers. A check with findings is a failure, and an inconclusive one an error, since neither has passed. */
final class TestCases {
    private static final String GROUP = "operator";

    private TestCases() {}

    static List<JunitXml.Case> of(Report report) {
        return Stream.concat(report.results().stream().map(result -> of(report, result)), report.skipped().stream()
                .map(check -> new JunitXml.Case(GROUP, check.text(), JunitXml.Outcome.SKIPPED, "", "", List.of())))
                .toList();
    }

    private static JunitXml.Case of(Report report, Result result) {
        String name = result.check().text();
        String type = result.verdict().text();
        List<String> lines = Stream.of(List.of(result.covered()), ReportText.body(report, result, new HashSet<>()),
                ReportText.common(report)).flatMap(List::stream).toList();
        return switch (result.verdict()) {
            case SAFE -> JunitXml.Case.passed(GROUP, name, lines);
            case PROBLEMS -> new JunitXml.Case(GROUP, name, JunitXml.Outcome.FAILURE, type,
                    result.findings().getFirst().message(), lines);
            case INCONCLUSIVE -> new JunitXml.Case(GROUP, name, JunitXml.Outcome.ERROR, type,
                    result.unknowns().getFirst().message(), lines);
        };
    }
}
