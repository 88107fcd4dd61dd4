package io.myriad.maven;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The lines that end a test run. The output of parallel modules is interleaved, so failures are repeated here. */
record TestSummary(List<TestReport> reports) {
    private static final int SLOWEST_SHOWN = 20;
    private static final int FAILURES_SHOWN = 20;

    List<String> slowest() {
        return titled("Slowest test classes, of " + reports.size() + ":",
                reports.stream().sorted(Comparator.comparingDouble(TestReport::seconds).reversed()).limit(SLOWEST_SHOWN)
                        .map(report -> String.format(Locale.ROOT, "%7.1f s  %s (%s)", report.seconds(),
                                report.testClass(), report.module()))
                        .toList());
    }

    List<String> failures() {
        List<String> all = reports.stream().flatMap(report -> report.failures().stream()).sorted().toList();
        return titled("Failed tests: " + all.size(),
                all.stream().limit(FAILURES_SHOWN).map(failure -> "  " + failure).toList());
    }

    private static List<String> titled(String title, List<String> lines) {
        return lines.isEmpty() ? lines : Stream.concat(Stream.of(title), lines.stream()).toList();
    }
}
