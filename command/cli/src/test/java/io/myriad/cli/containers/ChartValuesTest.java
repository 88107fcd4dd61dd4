package io.myriad.cli.containers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;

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
    void surgesOneApiServerUnlessToldOtherwise() throws IOException {
        for (Map.Entry<String, String> surge : Map.of("", "1", "apiserver: {maxSurge: 3}", "3",
                "apiserver: {maxSurge: 100%}", "\"100%\"").entrySet()) {
            assertThat(render(surge.getKey()).get("Deployment myriad-apiserver").at("/spec/strategy/rollingUpdate"))
                    .hasToString("{\"maxUnavailable\":0,\"maxSurge\":" + surge.getValue() + "}");
        }
        assertThatThrownBy(() -> render("apiserver: {maxSurge: 0}")).hasMessageContaining("maxSurge");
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
                    assertThat(key).startsWith("myriad.");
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

    @Test
    void givesThePoolsToTheSimulatorAndReplacesItWhenTheyChange() throws IOException {
        String pools = """
                - {name: default, count: 3, zones: 2}
                - name: gpu
                  count: %d
                  namePattern: 'gpu-{zone}-{index:3}'
                  resources: {cpu: 0.5, memory: 68719476736, pods: 250, nvidia.com/gpu: 8}
                  devices: [{driver: gpu.example.com, count: 2, attributes: {a: 1, v: {version: 1.2.0}}, capacity: {memory: 8Gi}}]
                  labels: {rack: 7, spot: true}
                  taints: [{key: gpu, effect: NoSchedule}, 'a=b:NoExecute']
                  zones: [a, b]
                  region: east
                  architecture: arm64
                  os: windows
                  kubeletVersion: v1.36.4
                  readyAfter: 1m30s
                """;
        String values = "hollowNodes:\n  pools:\n" + pools.indent(2);
        NodePool defaults = NodePool.ofDefault(10, "node-");

        Map<String, JsonNode> objects = render(values.formatted(4));

        String file = objects.get("ConfigMap myriad-node-pools").at("/data/pools.yaml").asString();
        assertThat(NodePools.parse("chart", file, defaults)).isEqualTo(NodePools.parse("values",
                "apiVersion: config.myriad.io/v1alpha1\nkind: NodePools\npools:\n" + pools.formatted(4), defaults));
        JsonNode pod = objects.get("Deployment myriad-hollow-nodes").at("/spec/template");
        assertThat(pod.toString()).contains("--pools=/etc/myriad-pools/pools.yaml", "\"/etc/myriad-pools\"",
                "myriad-node-pools").doesNotContain("shard");
        assertThat(render(values.formatted(5)).get("Deployment myriad-hollow-nodes").at("/spec/template/metadata"))
                .isNotEqualTo(pod.path("metadata"));
    }

    @Test
    void eachSimulatorHasItsOwnShardAddressAndCertificateName() throws IOException {
        Map<String, JsonNode> objects = render("hollowNodes: {nodes: 0, replicas: 2}\n" + MONITORING);

        assertThat(objects).doesNotContainKey("Deployment myriad-hollow-nodes");
        for (int shard = 0; shard < 2; shard++) {
            String name = "myriad-hollow-nodes-" + (shard + 1);
            JsonNode deployment = objects.get("Deployment " + name).path("spec");
            JsonNode service = objects.get("Service " + name);
            assertThat(deployment.toString()).contains("--shard-index=" + shard, "--shard-count=2",
                    "--advertise-address=" + name);
            assertThat(service.at("/spec/selector")).isEqualTo(deployment.at("/selector/matchLabels"));
            assertThat(service.at("/spec/selector").path("myriad.io/shard").asString()).isEqualTo("" + shard);
            assertThat(deployment.at("/template/metadata/labels").properties())
                    .containsAll(service.at("/spec/selector").properties());
            assertThat(service.at("/metadata/labels").properties()).containsAll(
                    objects.get("ServiceMonitor myriad-hollow-nodes").at("/spec/selector/matchLabels").properties());
            assertThat(objects.get("CronJob myriad-pki").toString()).contains("--host=" + name);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resource: {cpu: 1}                  | resource
            resources: {memory: 64GB}           | memory
            resources: {cpu: 0}                 | cpu
            resources: {gpu: 1}                 | gpu
            resources: {nvidia.com/gpu: 0.5}    | nvidia.com
            labels: {a: b c}                    | labels
            taints: [gpu]                       | taints
            namePattern: gpu                    | namePattern
            devices: [{driver: a}]              | count
            architecture: x86                   | architecture
            """)
    void theSchemaRejectsAWrongPool(String field, String named) {
        assertThatThrownBy(() -> render("hollowNodes: {pools: [{name: a, count: 1, " + field + "}]}"))
                .hasMessageContaining("schema").hasMessageContaining(named);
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
            hollowNodes: {replicas: 0}                                 | hollowNodes.replicas is 0
            hollowNodes: {pools: [{name: a}]}                          | hollowNodes.pools[0].count is missing
            hollowNodes: {pools: [{name: node, count: 1}]}             | hollowNodes.pools[0].namePattern
            hollowNodes: {pools: [{name: a, count: 1, namePattern: '{index}-'}]} | does not give valid node names
            hollowNodes: {pools: [{name: a, count: 99999}]}            | have 100009 nodes together
            hollowNodes: {pools: [{name: a, count: 1}, {name: a}]}     | hollowNodes.pools[1].name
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
        return new RenderedChart(directory).chart();
    }

    private Map<String, JsonNode> render(String values) throws IOException {
        return new RenderedChart(directory).objects("default", values);
    }
}
