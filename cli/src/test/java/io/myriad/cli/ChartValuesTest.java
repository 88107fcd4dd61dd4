package io.myriad.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.marcnuri.helm.Helm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The chart's values for images, files, an external etcd and monitoring, rendered from a copy of the chart. */
final class ChartValuesTest {
    private static final String MONITORING = """
            serviceMonitors: {enabled: true}
            prometheusRules: {enabled: true}
            dashboards: {enabled: true}
            """;

    @TempDir
    Path directory;

    @Test
    void neverPullsTheDefaultImagesAndUsesThoseThatWereLoadedLast() throws IOException {
        assertThat(images("image: {pullPolicy: Always}")).allMatch(image -> image.matches("myriad/\\S+ Never"));

        Files.writeString(chart().resolve("images.yaml"), "{registry: myriad, tag: loaded, loadedAt: '1'}");
        assertThat(images("")).hasSize(6).allMatch(image -> image.endsWith(":loaded Never"));
        assertThat(images("image: {tag: chosen}")).allMatch(image -> image.endsWith(":chosen Never"));
        assertThat(images("image: {registry: example.com/m}"))
                .contains("example.com/m/store:" + version() + " IfNotPresent");

        Files.writeString(chart().resolve("images.yaml"), "{registry: 'localhost:5000', tag: pushed, loadedAt: '1'}");
        assertThat(images("")).contains("localhost:5000/cli:pushed IfNotPresent");
    }

    @Test
    void mountsFilesAndReplacesThePodsWhenTheyChange() throws IOException {
        String values = """
                scheduler:
                  files:
                    config.yaml: {kind: %s}
                    note.txt: "{{ text }}"
                  extraFlags: [--config=/etc/myriad/config.yaml]
                  extraEnv: [{name: LOGGING_LEVEL_ROOT, value: info}]
                  extraVolumes: [{name: more, emptyDir: {}}]
                  extraVolumeMounts: [{name: more, mountPath: /more}]
                  affinity: {nodeAffinity: {}}
                """;
        Map<String, JsonNode> objects = render(values.formatted("One"));
        JsonNode pod = objects.get("Deployment myriad-scheduler").at("/spec/template");

        assertThat(objects.get("Secret myriad-scheduler-files").path("data").valueStream())
                .map(file -> new String(Base64.getDecoder().decode(file.asString()), UTF_8))
                .containsExactly("kind: One", "{{ text }}");
        assertThat(pod.findValuesAsString("mountPath")).contains("/etc/myriad", "/more");
        assertThat(pod.findValuesAsString("name")).contains("LOGGING_LEVEL_ROOT");
        assertThat(pod.at("/spec/affinity").propertyNames()).containsExactly("nodeAffinity");
        assertThat(render(values.formatted("Two")).get("Deployment myriad-scheduler").at("/spec/template/metadata"))
                .isNotEqualTo(pod.path("metadata"));
    }

    @Test
    void usesAnExistingEtcdInsteadOfTheStore() throws IOException {
        Map<String, JsonNode> objects = render(MONITORING
                + "store: {external: {endpoints: ['https://a:2379', 'https://b:2379'], secretName: etcd-client}}");

        assertThat(objects.keySet()).noneMatch(name -> name.endsWith(" myriad-store") || name.contains("Claim"));
        assertThat(objects.get("Deployment myriad-apiserver").toString()).contains(
                "--etcd-servers=https://a:2379,https://b:2379", "--etcd-certfile=/etcd/tls.crt", "etcd-client");
        assertThat(objects.get("PrometheusRule myriad").toString()).doesNotContain("StoreMissing");
        assertThat(objects.get("CronJob myriad-pki").toString()).contains("--keep-secret");
    }

    @Test
    void takesADnsNameAsTheEndpoint() throws IOException {
        Map<String, JsonNode> objects = render(
                "apiserver: {endpoint: 'api.example.com:443', service: {annotations: {example.com/balancer: internal}}}");

        assertThat(objects.get("Deployment myriad-apiserver").toString()).contains("--advertise-host=api.example.com");
        assertThat(objects.get("CronJob myriad-pki").toString()).contains("--endpoint=api.example.com:443");
        assertThat(objects.get("Service myriad-apiserver").at("/metadata/annotations").toString()).contains("internal");
    }

    @Test
    void aNewReleaseSharesNoJobKeyOrUnscopedMetricWithKubePrometheus() throws IOException {
        Map<String, JsonNode> objects = render(MONITORING);
        List<String> queries = new ArrayList<>(objects.get("PrometheusRule myriad").findValuesAsString("expr"));
        assertThat(queries).allMatch(query -> query.contains("release=\"myriad\""));
        objects.values().stream().filter(object -> object.path("kind").asString().equals("ConfigMap"))
                .forEach(dashboard -> dashboard.path("data").forEachEntry((key, json) -> {
                    assertThat(key).startsWith("myriad-");
                    queries.addAll(JsonMapper.shared().readTree(json.asString()).findValuesAsString("expr"));
                }));

        assertThat(queries).hasSizeGreaterThan(100).allSatisfy(query -> assertThat(query).contains("myriad-")
                .doesNotContainPattern("job=~?\"(?!myriad-)").doesNotContainPattern("\\bapiserver_request_sli"));
        assertThat(objects.get("ServiceMonitor myriad-apiserver").toString())
                .contains("\"myriad-apiserver\"", "/actuator/prometheus", "kubernetes_build_info");
        assertThat(objects.get("Service myriad-apiserver").toString()).doesNotContain("management");
    }

    @Test
    void plainJobNamesAreThoseOfEarlierCharts() throws IOException {
        Map<String, JsonNode> objects = render(MONITORING + "monitoring: {jobNames: plain}");

        assertThat(objects.get("ServiceMonitor myriad-apiserver").findValuesAsString("replacement"))
                .containsExactly("apiserver", "myriad");
        assertThat(objects.get("ConfigMap myriad-dashboard-overview").toString()).doesNotContain("\"myriad-apiserver");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            serviceClusterIPRange: 999/9                               | is not an IPv4 CIDR
            serviceClusterIPRange: 10.0.0.0/31                         | is not an IPv4 CIDR
            apiserver: {endpoint: '300.1.1.1:443'}                     | is not a host and a port
            apiserver: {endpoint: 'api.example.com:70000'}             | is not a host and a port
            apiserver: {hosts: ['https://api.example.com']}            | neither a DNS name nor an IP address
            store: {persistence: {size: 10GB}}                         | is not a whole number of Mi, Gi or Ti
            store: {external: {endpoints: [etcd]}}                     | is not a URL with a port
            store: {external: {endpoints: ['https://etcd:2379']}}      | without store.external.secretName
            hollowNodes: {extraFlags: [--nodse=3]}                     | hollowNodes.extraFlags has the unknown flag --nodse
            apiserver: {extraFlags: [--audit-policy-file=/etc/myriad/a]} | add it to apiserver.files
            store: {extraVolumeMounts: [{name: a, mountPath: /a}]}     | add it to store.extraVolumes
            pki: {renewalSchedule: weekly}                             | is not a cron schedule
            """)
    void aWrongValueGetsOneSentence(String values, String message) {
        assertThatThrownBy(() -> render(values)).hasMessageContaining(message).hasMessageContaining("; ");
    }

    private String version() throws IOException {
        return new Yaml().<Map<String, String>>load(Files.readString(chart().resolve("Chart.yaml"))).get("appVersion");
    }

    private List<String> images(String values) throws IOException {
        return render(values).values().stream().flatMap(object -> object.findParents("imagePullPolicy").stream())
                .map(container -> container.path("image").asString() + " "
                        + container.path("imagePullPolicy").asString())
                .distinct().toList();
    }

    private Path chart() throws IOException {
        Path copy = directory.resolve("myriad");
        return Files.exists(copy) ? copy : ChartTest.copyChart(copy);
    }

    /** Returns the objects by kind and name. */
    private Map<String, JsonNode> render(String values) throws IOException {
        Map<String, JsonNode> objects = new TreeMap<>();
        for (Object document : new Yaml()
                .loadAll(new Helm(chart()).template().withName("myriad").set("image.verify", false)
                        .withValuesFile(Files.writeString(directory.resolve("values.yaml"), values)).call())) {
            if (document != null) {
                JsonNode object = JsonMapper.shared().valueToTree(document);
                objects.put(object.path("kind").asString() + " " + object.at("/metadata/name").asString(), object);
            }
        }
        return objects;
    }
}
