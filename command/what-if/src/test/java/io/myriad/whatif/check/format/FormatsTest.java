package io.myriad.whatif.check.format;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.w3c.dom.Element;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.analysis.Workload;
import io.myriad.throwaway.Place;
import io.myriad.throwaway.findings.Acceptance;
import io.myriad.whatif.check.Code;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;
import io.myriad.whatif.launch.ManifestCheckRequest;
import io.myriad.whatif.manifest.ObjectChange;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

final class FormatsTest {
    private static final String HOSTILE = "<b>&]]> `x` [a](b) @all {0}\n# title \u001b[2J \uffff";
    private static final Place PLACE = new Place("my dir/#1.yaml", 7, "");
    private static final Report REPORT = Report.of(List.of(new Report.Run("upgrade from " + HOSTILE, true, false,
            List.of(new ObjectChange(new Workload("Service", "shop", HOSTILE), HOSTILE, ObjectChange.Result.DELETED, "",
                    List.of())),
            List.of(new Finding(Finding.Severity.PROBLEM, Code.REFUSED, "Service shop/" + HOSTILE, PLACE, HOSTILE),
                    new Finding(Finding.Severity.UNKNOWN, Code.TARGET, "Deployment shop/arm", PLACE, "no node"),
                    new Finding(Finding.Severity.PROBLEM, Code.PENDING, "Deployment shop/web", PLACE, "no room")))),
            List.of(), List.of(), List.of(HOSTILE),
            List.of(new Acceptance("a.yaml: finding 1", "pending", "Deployment web", "", "", "", HOSTILE),
                    new Acceptance(HOSTILE, "down", "", "Job", "", "", "")));

    private static String as(ManifestCheckRequest.Format format) {
        return Formats.of(REPORT, format, place -> new Place(place.file(), place.line() + 2, ""));
    }

    @Test
    void textHasNoControlCharactersAndEndsWithTheVerdict() {
        assertThat(as(ManifestCheckRequest.Format.TEXT)).doesNotContain("\u001b", "\n# title")
                .contains("Place:  my dir/#1.yaml:7", "Not checked: images")
                .endsWith("Verdict: problems. 1 problem, 1 unknown, 1 accepted.\n");
    }

    @ParameterizedTest
    @EnumSource(names = {"TEXT", "JSON", "JUNIT", "MARKDOWN"})
    void anUnusedAcceptanceIsListed(ManifestCheckRequest.Format format) {
        assertThat(as(format)).contains("(down) matches nothing").doesNotContain("(pending) matches nothing");
    }

    @Test
    void jsonHasTheTextAsItIs() {
        JsonNode finding = JsonMapper.shared().readTree(as(ManifestCheckRequest.Format.JSON)).at("/findings/0");

        assertThat(finding.propertyNames()).containsExactlyInAnyOrder("severity", "code", "object", "place", "cause",
                "resolution", "runs");
        assertThat(finding.path("cause").asString()).isEqualTo(HOSTILE);
    }

    @Test
    void junitIsWellFormed() throws Exception {
        Element suite = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder()
                .parse(new ByteArrayInputStream(as(ManifestCheckRequest.Format.JUNIT).getBytes(UTF_8)))
                .getDocumentElement();

        assertThat(Stream.of("testcase", "failure", "error", "skipped", "b")
                .map(tag -> suite.getElementsByTagName(tag).getLength()))
                .containsExactly(4, 1, 1, 1, 0);
        assertThat(Stream.of("tests", "failures", "errors", "skipped").map(suite::getAttribute)).containsExactly("4",
                "1", "1", "1");
    }

    @Test
    void sarifHasLocationsAndNoLinksOrArguments() {
        JsonNode log = JsonMapper.shared().readTree(as(ManifestCheckRequest.Format.SARIF));
        JsonNode results = log.at("/runs/0/results");

        assertThat(results.findValuesAsString("level")).containsExactly("error", "warning");
        assertThat(results.at("/0/locations/0/physicalLocation"))
                .hasToString("{\"artifactLocation\":{\"uri\":\"my%20dir/%231.yaml\"},\"region\":{\"startLine\":9}}");
        assertThat(results.at("/0/message/text").asString()).contains("\\[a\\](b)", "{{0}}");
        assertThat(log.at("/runs/0/properties/accepted/0").asString()).isEqualTo("pending: Deployment shop/web");
        assertThat(log.path("$schema").asString()).contains("sarif-2.1.0");
        assertThat(log.findValues("fullDescription")).hasSize(2);
    }

    @Test
    void markdownHasTheUsersTextOnlyInCodeSpans() {
        String outside = as(ManifestCheckRequest.Format.MARKDOWN).replaceAll("(?<!`)(`+)(?!`).*?(?<!`)\\1(?!`)", "");

        assertThat(outside).contains("**Problem**", "deleted").doesNotContain("<b>", "@all", "[a]", "# title", "`");
    }
}
