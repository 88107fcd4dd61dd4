package io.myriad.cli.containers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The chart's values for host clusters with rules about users, placement, labels, images and ingress. */
final class GovernedChartTest {
    private static final String DIGEST = "sha256:" + "0".repeat(64);
    /** The longest uid that Grafana accepts. */
    private static final int MAX_UID_LENGTH = 40;

    @TempDir
    Path directory;

    @Test
    void leavesTheUserToAHostThatAssignsOne() throws IOException {
        assertThat(podSecurity("")).extracting(context -> context.path("runAsUser").asInt()).containsExactly(10001);
        assertThat(podSecurity("hostAssignsUser: true")).singleElement()
                .satisfies(context -> assertThat(context.propertyNames()).containsOnly("runAsNonRoot",
                        "seccompProfile"));
        assertThat(podSecurity("podSecurityContext: {runAsUser: 1000680000}")).singleElement().satisfies(context -> {
            assertThat(context.path("runAsUser")).hasToString("1000680000");
            assertThat(context.path("fsGroup").asInt()).isEqualTo(10001);
        });
    }

    private List<JsonNode> podSecurity(String values) throws IOException {
        return pods(render("dashboard: {enabled: true}\n" + values)).stream().map(pod -> pod.path("securityContext"))
                .distinct().toList();
    }

    @Test
    void spreadsThePodsOfAServiceUnlessTheConstraintSelectsOthers() throws IOException {
        JsonNode store = render(
                """
                        store:
                          topologySpreadConstraints:
                            - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
                            - {maxSkew: 2, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {a: b}}}
                        """)
                .get("StatefulSet myriad-store").path("spec");

        JsonNode constraints = store.at("/template/spec/topologySpreadConstraints");
        assertThat(constraints.at("/0/labelSelector")).isEqualTo(store.path("selector"));
        assertThat(constraints.at("/1/labelSelector")).hasToString("{\"matchLabels\":{\"a\":\"b\"}}");
    }

    @Test
    void labelsEveryObjectWithoutChangingASelector() throws IOException {
        String all = """
                dashboard: {enabled: true}
                dashboards: {enabled: true}
                apiserver: {ingress: {host: api.example.com}}
                serviceMonitors: {enabled: true, labels: {team: a}}
                prometheusRules: {enabled: true, labels: {team: a}}
                podLabels: {team: a}
                """;
        Map<String, JsonNode> plain = render(all);
        Map<String, JsonNode> labelled = render(all + """
                commonLabels: {team: a, cost-center: "7", app.kubernetes.io/name: other, helm.sh/chart: other}
                serviceAccountAnnotations: {example.com/role: r}
                """);

        assertThat(labelled.values().stream().flatMap(object -> object.findValues("metadata").stream())
                .filter(metadata -> !metadata.path("name").asString("").equals("data"))
                .map(metadata -> metadata.path("labels")))
                .hasSizeGreaterThan(labelled.size()).allSatisfy(labels -> {
                    assertThat(labels.path("cost-center").stringValue()).isEqualTo("7");
                    assertThat(labels.toString()).doesNotContain("other");
                });
        assertThat(labelled.get("StatefulSet myriad-store").findValues("selector"))
                .isEqualTo(plain.get("StatefulSet myriad-store").findValues("selector"));
        assertThat(labelled.get("StatefulSet myriad-store").at("/spec/volumeClaimTemplates"))
                .isEqualTo(plain.get("StatefulSet myriad-store").at("/spec/volumeClaimTemplates"));
        assertThat(List.of("ServiceAccount myriad-pki", "ServiceAccount myriad-roles"))
                .allMatch(name -> labelled.get(name).at("/metadata/annotations").has("example.com/role"));
    }

    @ParameterizedTest
    @CsvSource({"store, StatefulSet, store", "apiserver, Deployment, apiserver", "controller, Deployment, controller",
            "scheduler, Deployment, scheduler", "hollowNodes, Deployment, hollow-nodes",
            "dashboard, Deployment, dashboard"})
    void aSidecarFollowsTheService(String key, String kind, String service) throws IOException {
        JsonNode pod = render("""
                %s:
                  extraContainers: [{name: agent, image: agent}]
                  extraInitContainers: [{name: setup, image: setup}]
                  %s
                """.formatted(key, key.equals("dashboard") ? "enabled: true" : "")).get(kind + " myriad-" + service)
                .at("/spec/template/spec");

        assertThat(pod.path("containers").valueStream()).map(container -> container.path("name").asString())
                .containsExactly(service, "agent");
        assertThat(pod.at("/initContainers/0/image").asString()).isEqualTo("setup");
    }

    @Test
    void pinsImagesOfARegistry() throws IOException {
        String digests = "digests: {store: '" + DIGEST + "', cli: '" + DIGEST + "'}";

        assertThat(pods(render("image: {registry: example.com, tag: t, " + digests + "}")).stream()
                .flatMap(pod -> pod.findValuesAsString("image").stream()))
                .contains("example.com/store:t@" + DIGEST, "example.com/cli:t@" + DIGEST, "example.com/apiserver:t")
                .doesNotContain("example.com/cli:t");
        assertThatThrownBy(() -> render("image: {" + digests + "}")).hasMessageContaining("set image.registry");
        assertThatThrownBy(() -> render("image: {registry: example.com, digests: {stor: '" + DIGEST + "'}}"))
                .hasMessageContaining("stor");
    }

    @Test
    void exposesTheApiServerUnderANameOfItsCertificate() throws IOException {
        Map<String, JsonNode> objects = render("""
                apiserver:
                  ingress: {host: api.example.com, className: edge, annotations: {example.com/passthrough: "true"}}
                  service: {type: LoadBalancer, labels: {a: b}, spec: {loadBalancerSourceRanges: [192.0.2.0/24]}}
                """);

        JsonNode ingress = objects.get("Ingress myriad-apiserver");
        JsonNode service = objects.get("Service myriad-apiserver");
        assertThat(ingress.at("/spec/rules/0/host").asString()).isEqualTo("api.example.com");
        assertThat(ingress.at("/spec/ingressClassName").asString()).isEqualTo("edge");
        assertThat(ingress.findValue("backend").at("/service/port/name")).isEqualTo(service.at("/spec/ports/0/name"));
        assertThat(objects.get("CronJob myriad-pki").toString()).contains("--host=api.example.com");
        assertThat(service.at("/spec/loadBalancerSourceRanges/0").asString()).isEqualTo("192.0.2.0/24");
        assertThat(service.at("/metadata/labels/a").asString()).isEqualTo("b");
        assertThat(render("")).doesNotContainKey("Ingress myriad-apiserver");
        assertThatThrownBy(() -> render("apiserver: {service: {spec: {selector: {a: b}}}}"))
                .hasMessageContaining("selector");
    }

    @Test
    void twoReleasesShareNoFileUidOrTitleOfADashboard() throws IOException {
        List<String> names = new ArrayList<>();
        for (String namespace : List.of("one", "two")) {
            new RenderedChart(directory).objects(namespace, "dashboards: {enabled: true}").values().stream()
                    .filter(object -> object.at("/metadata/labels").has("grafana_dashboard"))
                    .forEach(configMap -> configMap.path("data").forEachEntry((file, text) -> {
                        JsonNode dashboard = JsonMapper.shared().readTree(text.asString());
                        String uid = dashboard.path("uid").asString();
                        assertThat(uid).hasSizeLessThanOrEqualTo(MAX_UID_LENGTH);
                        names.addAll(List.of(file, uid, dashboard.path("title").asString()));
                    }));
        }

        assertThat(names).contains("Myriad / Store (two/myriad)").doesNotHaveDuplicates();
    }

    private static List<JsonNode> pods(Map<String, JsonNode> objects) {
        return objects.values().stream().flatMap(object -> object.findParents("containers").stream()).toList();
    }

    private Map<String, JsonNode> render(String values) throws IOException {
        return new RenderedChart(directory).objects("default", values);
    }
}
