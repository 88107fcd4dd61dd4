package io.myriad.whatif.check.format;

import java.net.URLEncoder;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.files.ControlCharacters;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The report in SARIF 2.1.0, for code scanning. */
final class Sarif {
    private Sarif() {}

    static String of(Report report) {
        ObjectNode log = JsonNodes.FACTORY.objectNode().put("version", "2.1.0");
        ObjectNode run = log.putArray("runs").addObject();
        ArrayNode rules = run.putObject("tool").putObject("driver").put("name", "myriad check manifests")
                .putArray("rules");
        report.findings().stream().map(Finding::code).distinct().forEach(code -> {
            ObjectNode rule = rules.addObject().put("id", code.text());
            rule.putObject("shortDescription").put("text", code.meaning());
            rule.putObject("help").put("text", code.resolution());
        });
        ArrayNode results = run.putArray("results");
        report.findings().forEach(finding -> write(results.addObject(), finding));
        report.assumed().forEach(run.putObject("properties").put("verdict", report.verdict().text())
                .put("notChecked", report.notChecked()).putArray("assumed")::add);
        return log.toPrettyString() + "\n";
    }

    private static void write(ObjectNode result, Finding finding) {
        boolean accepted = finding.severity() == Finding.Severity.ACCEPTED;
        result.put("ruleId", finding.code().text()).put("level", switch (finding.severity()) {
            case PROBLEM -> "error";
            case UNKNOWN -> "warning";
            case WARNING, ACCEPTED -> "note";
        });
        result.putObject("message").put("text", escape((finding.object().isEmpty() ? "" : finding.object() + ": ")
                + finding.cause() + "." + (accepted ? "" : " " + finding.resolution())));
        ObjectNode location = result.putArray("locations").addObject().putObject("physicalLocation");
        location.putObject("artifactLocation").put("uri", uri(finding.place().file()));
        location.putObject("region").put("startLine", Math.max(1, finding.place().line()));
        if (accepted) {
            result.putArray("suppressions").addObject().put("kind", "external").put("justification",
                    finding.resolution());
        }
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
