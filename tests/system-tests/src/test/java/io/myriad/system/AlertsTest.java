package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The rules: what makes each alert fire, its runbook section, and the form that the Helm chart relies on. */
class AlertsTest {
    /** The alerts of kube-prometheus and its mixins have these prefixes or names. */
    private static final String HOST_ALERTS = "(Kube|Node|Prometheus|Alertmanager|ConfigReloader|etcd).*"
            + "|TargetDown|Watchdog|InfoInhibitor|CPUThrottlingHigh";

    @TempDir
    private Path directory;

    @Test
    void alertsFireForWhatSomebodyHasToActOn() {
        assumeTrue(Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(path -> Files.isExecutable(Path.of(path, "promtool"))),
                "there is no promtool on the PATH; Debian's package prometheus has it");
        assertThat(new Program(Path.of("promtool"), directory, Map.of()).run("test", "rules",
                Rules.testFile().toString())).contains("SUCCESS");
    }

    @Test
    void everyAlertHasATestInWhichItFiresAndOneInWhichItDoesNot() throws IOException {
        List<JsonNode> checks = Rules.read(Rules.testFile()).path("tests").valueStream()
                .flatMap(test -> test.path("alert_rule_test").valueStream()).toList();
        assertThat(Rules.alerts()).isNotEmpty().allSatisfy(alert -> assertThat(checks.stream()
                .filter(check -> check.path("alertname").equals(alert.path("alert")))
                .map(check -> check.path("exp_alerts").isEmpty())).contains(true, false));
    }

    @Test
    void everyAlertNamesItsSectionOfTheRunbook() throws IOException {
        String runbook = Files.readString(MyriadCommand.checkout().resolve("docs/runbook.md"));
        List<String> sections = List.of(runbook.split("\n### ", -1));
        for (JsonNode alert : Rules.alerts()) {
            String name = alert.path("alert").asString();
            assertThat(alert.path("annotations").path("runbook").asString(""))
                    .isEqualTo("docs/runbook.md#" + name.toLowerCase(Locale.ROOT));
            assertThat(sections).filteredOn(section -> section.startsWith(name + "\n")).as(name).singleElement()
                    .asString().containsSubsequence("**Meaning:**", "**Impact:**", "**Diagnosis:**", "**Remedy:**");
        }
        assertThat(Rules.alerts().stream().map(alert -> alert.path("alert")).distinct())
                .as("sections without an alert").hasSize(sections.size() - 1);
    }

    @Test
    void theChartCanRewriteEverySelectorAndDropTheGroupOfAService() throws IOException {
        assertThat(Rules.queries()).allSatisfy(rule -> {
            assertThat(rule.namesAJobElsewhere()).isFalse();
            assertThat(rule.metrics()).isNotEmpty().doesNotContain("kubernetes_build_info");
            for (Query.Selector selector : rule.selectors()) {
                assertThat(selector.jobs()).isNotEmpty().isSubsetOf(Query.JOBS);
                if (rule.expression().contains("absent")) {
                    assertThat(selector.jobs()).containsExactly(rule.source());
                }
            }
        });
        assertThat(Rules.alerts()).noneMatch(alert -> alert.path("labels").has("job"));
    }

    @Test
    void releasesStayApartFromEachOtherAndFromTheHostCluster() throws IOException {
        Pattern aggregation = Pattern.compile("\\b(?:sum|min|max|avg|count)\\b( by \\([^)]*\\))?");
        for (Query rule : Rules.queries()) {
            assertThat(aggregation.matcher(rule.expression()).results()).as(rule.toString())
                    .allMatch(found -> found.group().contains("release"));
            assertThat(rule.name()).doesNotMatch(HOST_ALERTS);
        }
        assertThat(Rules.queries()).extracting(Query::name).filteredOn(name -> name.contains(":"))
                .as("recorded series need the prefix myriad:, except for the one that has been released")
                .filteredOn(name -> !name.startsWith("myriad:"))
                .containsExactly("cluster:apiserver_request_total:rate5m");
    }
}
