package io.myriad.whatif.check.format;

import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.files.ControlCharacters;
import io.myriad.throwaway.Place;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The report in SARIF 2.1.0, for code scanning. GitHub shows a result in a pull request only at a changed line, and ignores
 * suppressions, so accepted findings are no results.
 */
final class Sarif {
    private static final String SCHEMA = "https://json.schemastore.org/sarif-2.1.0.json";

    private Sarif() {}

    static String of(Report report, UnaryOperator<Place> changedLine) {
        Map<Boolean, List<Finding>> byAcceptance = report.findings().stream()
                .collect(Collectors.partitioningBy(finding -> finding.severity() == Finding.Severity.ACCEPTED));
        List<Finding> open = byAcceptance.getOrDefault(false, List.of());
        ObjectNode log = JsonNodes.FACTORY.objectNode().put("$schema", SCHEMA).put("version", "2.1.0");
        ObjectNode run = log.putArray("runs").addObject();
        ArrayNode rules = run.putObject("tool").putObject("driver").put("name", "myriad check manifests")
                .putArray("rules");
        open.stream().map(Finding::code).distinct().forEach(code -> {
            ObjectNode rule = rules.addObject().put("id", code.text());
            rule.putObject("shortDescription").put("text", code.meaning());
            rule.putObject("fullDescription").put("text", code.meaning() + " " + code.resolution());
            rule.putObject("help").put("text", code.resolution());
        });
        ArrayNode results = run.putArray("results");
        open.forEach(finding -> write(results.addObject(), finding, changedLine.apply(finding.place())));
        ObjectNode properties = run.putObject("properties").put("verdict", report.verdict().text()).put("notChecked",
                report.notChecked());
        report.assumed().forEach(properties.putArray("assumed")::add);
        byAcceptance.getOrDefault(true, List.of()).stream().map(Sentences::title)
                .forEach(properties.putArray("accepted")::add);
        return log.toPrettyString() + "\n";
    }

    private static void write(ObjectNode result, Finding finding, Place place) {
        result.put("ruleId", finding.code().text()).put("level", switch (finding.severity()) {
            case PROBLEM -> "error";
            case UNKNOWN -> "warning";
            case WARNING, ACCEPTED -> "note";
        });
        result.putObject("message").put("text", escape((finding.object().isEmpty() ? "" : finding.object() + ": ")
                + finding.cause() + ". " + finding.resolution()));
        ObjectNode location = result.putArray("locations").addObject().putObject("physicalLocation");
        location.putObject("artifactLocation").put("uri", uri(place.file()));
        location.putObject("region").put("startLine", Math.max(1, place.line()));
    }

    /** In a message, braces enclose arguments, and brackets the text of links. */
    private static String escape(String text) {
        return ControlCharacters.escape(text).replaceAll("[\\\\\\[\\]]", "\\\\$0").replaceAll("[{}]", "$0$0");
    }

    private static String uri(String file) {
        return (file.startsWith("/") ? "file://" : "")
                + URLEncoder.encode(file, UTF_8).replace("+", "%20").replace("%2F", "/");
    }
}
