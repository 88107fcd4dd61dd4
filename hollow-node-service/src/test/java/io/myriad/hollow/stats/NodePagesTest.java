package io.myriad.hollow.stats;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiObject;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

class NodePagesTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final String NODE_CPU = "node_cpu_usage_seconds_total";

    private final ObjectNode node = json("""
            {"metadata": {"name": "gpu-1", "creationTimestamp": "2026-01-01T00:00:00Z"},
             "status": {"capacity": {"cpu": "4", "memory": "1Gi"},
              "nodeInfo": {"kubeletVersion": "v1.35.2", "operatingSystem": "linux", "architecture": "arm64"}}}""");
    private final Map<String, ObjectNode> pods = new LinkedHashMap<>();
    private Instant now = START;
    private int version;
    private final NodePages pages = new NodePages(name -> true, () -> now);

    private static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text);
    }

    private ObjectNode pending(String name, String cpu, String limits) {
        return json("""
                {"metadata": {"name": "%s", "namespace": "shop", "uid": "uid-%s", "creationTimestamp": "%s",
                  "annotations": {"myriad.io/cpu": "%s", "myriad.io/memory": "64Mi"}},
                 "spec": {"containers": [{"name": "app", "resources": {"limits": {%s}}}]},
                 "status": {"phase": "Pending", "qosClass": "Burstable"}}""".formatted(name, name, now, cpu, limits));
    }

    private ObjectNode running(ObjectNode pod, int restarts) {
        ObjectNode started = pod.deepCopy();
        started.withObjectProperty("status").put("phase", "Running").put("startTime", now.toString())
                .putArray("containerStatuses").add(json("""
                        {"name": "app", "image": "app:1", "containerID": "hollow://run%d", "restartCount": %d,
                         "state": {"running": {"startedAt": "%s"}}}""".formatted(restarts, restarts, now)));
        return started;
    }

    private ObjectNode put(ObjectNode pod) {
        pod.withObjectProperty("metadata").put("resourceVersion", Integer.toString(++version));
        pods.put(pod.path("metadata").path("name").asString(), pod);
        pages.podChanged("gpu-1", ApiObject.of(pod));
        return pod;
    }

    private void annotate(String name, String cpu) {
        ObjectNode pod = pods.get(name).deepCopy();
        pod.withObject("/metadata/annotations").put("myriad.io/cpu", cpu);
        put(pod);
    }

    private void delete(String name) {
        pods.remove(name);
        pages.podDeleted("gpu-1", "uid-" + name);
    }

    private String page(String path) {
        return Objects.requireNonNull(pages.page(path, node, () -> List.copyOf(pods.values()))).text();
    }

    private double value(String path, String series) {
        return Double.parseDouble(page(path).lines().filter(line -> line.startsWith(series)).findFirst().orElseThrow()
                .split(" ", -1)[1]);
    }

    private void pass(long seconds) {
        now = now.plusSeconds(seconds);
    }

    @Test
    void theNodeKeepsTheCpuTimeOfDeletedPodsAndOfEarlierAnnotations() {
        put(running(pending("a", "2", ""), 0));
        pass(10);
        assertThat(value("metrics/resource", NODE_CPU)).isEqualTo(20.01);
        pass(5);
        annotate("a", "100m");
        pass(10);
        assertThat(value("metrics/resource", "container_cpu_usage_seconds_total")).isEqualTo(31);
        pass(10);
        delete("a");
        pass(65);
        assertThat(value("metrics/resource", NODE_CPU)).isEqualTo(32.1);
        assertThat(page("metrics/resource")).doesNotContain("pod=");
    }

    @Test
    void aStaleListDoesNotCountADeletedPodAgain() {
        page("metrics");
        ObjectNode pod = put(running(pending("a", "1", ""), 0));
        pass(10);
        delete("a");
        pods.put("a", pod);
        assertThat(value("metrics/resource", NODE_CPU)).isEqualTo(10.01);
        assertThat(value("metrics", "kubelet_started_pods_total")).isEqualTo(1);
    }

    @Test
    void countersNeverFallUnderRandomChanges() {
        long seed = 40;
        Random random = new Random(seed);
        List<String> usages = List.of("3", "1m", "0", "-1", "wrong", "10m..2/1m", "5..1/7s");
        Map<String, Double> before = new LinkedHashMap<>();
        for (int step = 0; step < 400; step++) {
            String name = "p" + (step / 20 + random.nextInt(3));
            String usage = usages.get(random.nextInt(usages.size()));
            if (!pods.containsKey(name)) {
                ObjectNode pod = pending(name, usage, random.nextBoolean() ? "\"cpu\": \"1\"" : "");
                pod.withObjectProperty("metadata").put("uid", "uid-" + step);
                put(running(pod, 0));
            } else {
                switch (random.nextInt(4)) {
                    case 0 -> pods.remove(name); // the watch has not reported it yet
                    case 1 -> put(running(pods.get(name), step));
                    default -> annotate(name, usage);
                }
            }
            pass(random.nextInt(20));
            (page("metrics/cadvisor") + page("metrics")).lines().filter(line -> line.matches("\\w+_(total|count)\\b.*"))
                    .map(line -> line.split(" ", -1)).forEach(sample -> {
                        double value = Double.parseDouble(sample[1]);
                        assertThat(value).as("seed %d, %s", seed, sample[0])
                                .isGreaterThanOrEqualTo(before.getOrDefault(sample[0], 0.0));
                        before.put(sample[0], value);
                    });
        }
        assertThat(before).hasSizeGreaterThan(100);
    }

    @Test
    void cpuIsThrottledAtTheLimit() {
        put(running(pending("a", "0..2/20s", "\"cpu\": \"1\", \"memory\": \"100Mi\""), 0));
        pass(30);
        String labels = "id=\"/kubepods/burstable/poduid-a/run0\",image=\"app:1\",name=\"run0\",namespace=\"shop\",pod=\"a\"}";
        assertThat(value("metrics/cadvisor",
                "container_cpu_usage_seconds_total{container=\"app\",cpu=\"total\"," + labels))
                .isCloseTo(22.5, within(1e-6));
        assertThat(value("metrics/cadvisor", "container_cpu_cfs_periods_total")).isEqualTo(300);
        assertThat(value("metrics/cadvisor", "container_cpu_cfs_throttled_periods_total")).isEqualTo(150);
        assertThat(value("metrics/cadvisor", "container_spec_cpu_quota")).isEqualTo(100_000);
        JsonNode container = json(page("stats/summary")).at("/pods/0/containers/0");
        assertThat(container.at("/cpu/usageNanoCores").longValue()).isEqualTo(1_000_000_000);
        assertThat(container.at("/memory/availableBytes").longValue()).isEqualTo(36 << 20);
    }

    @Test
    void aNodeUsesAtMostItsOwnCapacity() {
        put(running(pending("a", "100", ""), 0));
        pass(10);
        assertThat(value("metrics/resource", NODE_CPU)).isEqualTo(40);
        assertThat(value("metrics/cadvisor", "machine_cpu_cores")).isEqualTo(4);
        JsonNode summary = json(page("stats/summary")).path("node");
        assertThat(summary.at("/cpu/usageNanoCores").longValue()).isEqualTo(4_000_000_000L);
        assertThat(summary.at("/memory/availableBytes").longValue()).isEqualTo((1024 - 74) << 20);
    }

    @Test
    void theKubeletCountsStartsBetweenScrapes() {
        page("metrics");
        ObjectNode brief = put(pending("brief", "1m", ""));
        ObjectNode slow = put(pending("slow", "1m", ""));
        put(pending("waiting", "1m", ""));
        put(running(brief, 0));
        delete("brief");
        pass(7);
        put(running(slow, 0));
        pass(1);
        put(running(slow, 1));
        assertThat(page("metrics").lines()).contains("kubelet_node_name{node=\"gpu-1\"} 1", "kubelet_running_pods 1",
                "kubelet_active_pods{static=\"\"} 2", "kubelet_running_containers{container_state=\"running\"} 1",
                "kubelet_started_pods_total 2", "kubelet_started_containers_total{container_type=\"container\"} 3",
                "kubelet_pod_start_duration_seconds_bucket{le=\"6\"} 1",
                "kubelet_pod_start_duration_seconds_bucket{le=\"8\"} 2", "kubelet_pod_start_duration_seconds_sum 7",
                "kubernetes_build_info{git_version=\"v1.35.2\",major=\"1\",minor=\"35\",platform=\"linux/arm64\"} 1");
    }
}
