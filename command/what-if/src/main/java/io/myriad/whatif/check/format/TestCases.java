package io.myriad.whatif.check.format;

import java.util.List;
import java.util.stream.Stream;

import io.myriad.files.ControlCharacters;
import io.myriad.throwaway.findings.JunitXml;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;

/** The report for CI servers, with a case for each run and each finding. A problem is a failure, and an unknown an error. */
final class TestCases {
    private TestCases() {}

    static List<JunitXml.Case> of(Report report) {
        // CI servers reject a report without cases.
        return report.runs().isEmpty() && report.findings().isEmpty()
                ? List.of(JunitXml.Case.passed("runs", "nothing affected", Sentences.scope(report)))
                : Stream.concat(report.runs().stream().map(run -> ofRun(report, run)),
                        report.findings().stream().map(finding -> ofFinding(report, finding))).toList();
    }

    private static JunitXml.Case ofRun(Report report, Report.Run run) {
        return JunitXml.Case.passed("runs", run.name(),
                Stream.of(Stream.of(Sentences.counts(run), Sentences.notChecked(report)),
                        report.assumed().stream().map(object -> "Assumed to exist: " + object),
                        report.unusedAcceptances().stream().map(entry -> "Unused: " + entry))
                        .flatMap(lines -> lines).map(ControlCharacters::escape).toList());
    }

    private static JunitXml.Case ofFinding(Report report, Finding finding) {
        JunitXml.Outcome outcome = switch (finding.severity()) {
            case PROBLEM -> JunitXml.Outcome.FAILURE;
            case UNKNOWN -> JunitXml.Outcome.ERROR;
            case WARNING -> JunitXml.Outcome.PASSED;
            case ACCEPTED -> JunitXml.Outcome.SKIPPED;
        };
        return new JunitXml.Case(finding.place().file(), Sentences.title(finding), outcome, "",
                outcome == JunitXml.Outcome.PASSED ? "" : finding.cause(), Sentences.details(report, finding).entrySet()
                        .stream().map(line -> line.getKey() + ": " + line.getValue()).toList());
    }
}
