package io.myriad.whatif.check.format;

import java.util.function.UnaryOperator;

import io.myriad.terminal.Json;
import io.myriad.throwaway.Place;
import io.myriad.throwaway.findings.JunitXml;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.launch.ManifestCheckRequest;

/** Formats a report. */
public final class Formats {
    private Formats() {}

    /** Formats a report, given a function that returns the changed line that stands for a place. */
    public static String of(Report report, ManifestCheckRequest.Format format, UnaryOperator<Place> changedLine) {
        return switch (format) {
            case TEXT -> PlainText.of(report);
            case JSON -> Json.of(report) + "\n";
            case JUNIT -> JunitXml.of("myriad check manifests", TestCases.of(report));
            case SARIF -> Sarif.of(report, changedLine);
            case MARKDOWN -> Markdown.of(report);
        };
    }
}
