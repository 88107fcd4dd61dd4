package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** The dashboards as documents: what Grafana would trip over or draw badly. */
class DashboardsTest {
    private static final int COLUMNS = 24;

    @Test
    void theyCanBeToldApart() throws Exception {
        Set<String> known = new HashSet<>();
        for (JsonNode dashboard : Dashboards.all()) {
            assertThat(known.add(dashboard.path("uid").asString())).as(dashboard.path("title").asString()).isTrue();
            assertThat(known.add(dashboard.path("title").asString())).isTrue();
        }
        assertThat(known).isNotEmpty();
    }

    @Test
    void panelsHaveNumbersOfTheirOwnAndDoNotOverlap() throws Exception {
        for (JsonNode dashboard : Dashboards.all()) {
            Set<Integer> ids = new HashSet<>();
            Set<String> cells = new HashSet<>();
            for (JsonNode panel : dashboard.path("panels")) {
                String name = dashboard.path("title").asString() + ": " + panel.path("title").asString();
                assertThat(ids.add(panel.path("id").asInt())).as(name).isTrue();
                JsonNode place = panel.path("gridPos");
                int left = place.path("x").asInt();
                int top = place.path("y").asInt();
                assertThat(left + place.path("w").asInt()).as(name).isLessThanOrEqualTo(COLUMNS);
                for (int x = left; x < left + place.path("w").asInt(); x++) {
                    for (int y = top; y < top + place.path("h").asInt(); y++) {
                        assertThat(cells.add(x + "," + y)).as(name + " overlaps at " + x + "," + y).isTrue();
                    }
                }
            }
        }
    }

    @Test
    void panelsSayWhatTheyShowAndAskTheDataSourceThatTheUserChose() throws Exception {
        for (JsonNode dashboard : Dashboards.all()) {
            assertThat(dashboard.path("templating").path("list").get(0).path("type").asString())
                    .isEqualTo("datasource");
            for (JsonNode panel : dashboard.path("panels")) {
                assertThat(panel.path("title").asString()).isNotEmpty();
                if (panel.path("type").asString().equals("row")) {
                    continue;
                }
                assertThat(panel.path("fieldConfig").path("defaults").path("unit").asString("")).isNotEmpty();
                assertThat(panel.path("datasource").path("uid").asString()).isEqualTo("${datasource}");
                assertThat(panel.path("description").asString("")).as(panel.path("title").asString()).isNotBlank();
                assertThat(panel.path("targets")).isNotEmpty();
                for (JsonNode target : panel.path("targets")) {
                    assertThat(target.path("expr").asString("")).isNotEmpty();
                    assertThat(target.path("legendFormat").asString("")).isNotEmpty();
                    assertThat(target.has("datasource")).as("a query uses the panel's data source").isFalse();
                }
            }
        }
    }

    @Test
    void theOverviewBeginsWithServiceLevelsAndLimits() throws Exception {
        assertThat(Dashboards.panels(overview())).extracting(panel -> panel.path("title").asString()).startsWith(
                "Availability", "Error budget left", "Reachable", "Write latency, p99", "Get latency, p99",
                "List latency, p99", "Heap", "Store quota");
    }

    /** A plain topk is evaluated at each step, so over time it draws more lines than its limit. */
    @Test
    void noPanelCanDrawMoreThanTenLines() throws Exception {
        Pattern limited = Pattern.compile("\\((.*)\\) and (?:top|bottom)k\\((\\d+), (?:max|min)_over_time\\(\\(\\1\\)"
                + Pattern.quote("[$__range:$__interval] @ end()))"));
        for (JsonNode dashboard : Dashboards.all()) {
            for (JsonNode panel : Dashboards.panels(dashboard)) {
                int lines = 0;
                for (Query query : Dashboards.queries(dashboard, panel)) {
                    if (query.legendLabels().isEmpty()) {
                        lines++; // PrometheusTest checks that it has one series
                    } else {
                        Matcher limit = limited.matcher(query.expression());
                        assertThat(limit.matches()).as(query.toString()).isTrue();
                        assertThat(query.expression()).as("its legend would be blank").doesNotContain("vector(");
                        lines += Integer.parseInt(limit.group(2));
                    }
                }
                assertThat(lines).as(panel.path("title").asString()).isBetween(1, Dashboards.MAX_LINES);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Services up       | 0.1   | red
            Services up       | 0.9   | orange
            Services up       | 1     | green
            Ready nodes       | 0     | red
            Ready nodes       | 0.999 | orange
            Ready nodes       | 1     | green
            Availability      | 0.98  | red
            Availability      | 1     | green
            Error budget left | -0.1  | red
            Error budget left | 1     | green
            Get latency, p99  | 1.1   | red
            List latency, p99 | 1.1   | green
            Heap              | 0.95  | red
            Store quota       | 0.85  | orange
            """)
    void coloursMeanWhatTheySay(String title, double value, String colour) throws Exception {
        JsonNode panel = Dashboards.panels(overview()).stream()
                .filter(each -> each.path("title").asString().equals(title)).findFirst().orElseThrow();
        assertThat(panel.at("/fieldConfig/defaults/thresholds/steps").valueStream()
                .filter(step -> step.path("value").isNull() || step.path("value").asDouble() <= value)
                .map(step -> step.path("color").asString())).endsWith(colour);
    }

    /** Grafana's default is green below 80. It also shows the base colour, or an old value, if data is missing. */
    @Test
    void noNumberIsGreenByDefaultOrWithoutData() throws Exception {
        for (JsonNode dashboard : Dashboards.all()) {
            assertThat(Dashboards.panels(dashboard)).filteredOn(panel -> panel.path("type").asString().equals("stat"))
                    .allSatisfy(panel -> {
                        assertThat(panel.at("/targets/0/instant").asBoolean(false)).isTrue();
                        if (!panel.at("/options/colorMode").asString().equals("none")) {
                            assertThat(panel.at("/fieldConfig/defaults/thresholds/steps/0/color").asString(""))
                                    .isIn("text", "red");
                        }
                    });
        }
    }

    @Test
    void theChartCanRewriteEverySelector() throws Exception {
        List<Query> queries = new ArrayList<>(Dashboards.queries());
        for (JsonNode dashboard : Dashboards.all()) {
            for (JsonNode variable : dashboard.at("/templating/list")) {
                String name = variable.path("name").asString();
                if (variable.path("type").asString().equals("query")) {
                    assertThat(variable.path("definition")).isEqualTo(variable.at("/query/query"));
                    assertThat(variable.path("allValue").asString("")).as("matches without the label").isEqualTo(".*");
                    queries.add(new Query("variable", name, variable.path("definition").asString(), ""));
                }
            }
            assertThat(dashboard.findValues("overrides").toString()).doesNotContain(Query.JOBS);
        }
        assertThat(queries).allSatisfy(query -> {
            assertThat(query.namesAJobElsewhere()).isFalse();
            assertThat(query.metrics()).isNotEmpty().doesNotContain("kubernetes_build_info")
                    .as("recorded series").noneMatch(name -> name.contains(":"));
            for (Query.Selector selector : query.selectors()) {
                assertThat(selector.jobs()).isNotEmpty().isSubsetOf(Query.JOBS);
                if (!query.name().equals("release")) {
                    assertThat(selector.matchers()).contains("release=~\"$release\"");
                }
            }
        });
    }

    @Test
    void selectorsAreFoundInQueries() {
        Query query = new Query("d", "p", "histogram_quantile(0.99, sum by (verb, le) (rate(a_bucket{job=~\"store|"
                + "scheduler\",code=~\"5..\"}[$__rate_interval]))) or vector(0) - up / on (x) b:c{job!=\"store\"}", "");
        assertThat(query.metrics()).containsExactly("a_bucket", "b:c", "up");
        assertThat(query.selectors()).extracting(Query.Selector::jobs)
                .containsExactly(List.of("store", "scheduler"), List.of(), List.of());
        assertThat(query.namesAJobElsewhere()).isTrue();
    }

    private static JsonNode overview() throws IOException {
        return JsonMapper.shared().readTree(Files.readString(Dashboards.directory().resolve("overview.json")));
    }
}
