package io.myriad.apiserver.golden;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** The custom and external metrics APIs of a server with {@code --simulated-metrics}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AnnotatedMetricsTest {
    private static final String CUSTOM = "/apis/custom.metrics.k8s.io/v1beta2/";
    private static final String EXTERNAL = "/apis/external.metrics.k8s.io/v1beta1/";

    private GoldenServer server;

    @BeforeAll
    void start() throws Exception {
        server = GoldenServer.start("10.0.0.0/16", "--simulated-metrics");
        create("/api/v1/namespaces", """
                {"metadata": {"name": "shop", "annotations": {"custom.metrics.myriad.io/users": "1k",
                 "external.metrics.myriad.io/Queue_length": "{queue=orders, env=\\"prod\\"} 30; {queue=mail} 5",
                 "external.metrics.myriad.io/wave": "7..7/10m", "external.metrics.myriad.io/wrong": "many"}}}""");
        create("/api/v1/nodes", """
                {"metadata": {"name": "n", "annotations": {"custom.metrics.myriad.io/heat": "61500m"}}}""");
        create("/api/v1/namespaces/shop/serviceaccounts", "{\"metadata\": {\"name\": \"default\"}}");
        create("/apis/coordination.k8s.io/v1/namespaces/shop/leases", """
                {"metadata": {"name": "l", "annotations": {"custom.metrics.myriad.io/age": "3"}}}""");
        pod("a", "web", "{code=200} 9\\n{code=500} 1", "Running");
        pod("b", "web", "250m", "Running");
        pod("pending", "web", "100", "Pending");
        pod("c", "broken", "{code} 1", "Running");
        Await.until("the pods are cached", () -> values(get(CUSTOM + "namespaces/shop/pods/*/hits")).contains("Pod c"));
    }

    @AfterAll
    void stop() throws Exception {
        server.close();
    }

    private void pod(String name, String app, String hits, String phase) throws Exception {
        create("/api/v1/namespaces/shop/pods",
                """
                        {"metadata": {"name": "%s", "labels": {"app": "%s"}, "annotations": {"custom.metrics.myriad.io/hits": "%s"}},
                         "spec": {"containers": [{"name": "c", "image": "i"}]}}"""
                        .formatted(name, app, hits));
        send("PATCH", "/api/v1/namespaces/shop/pods/" + name + "/status", "application/merge-patch+json",
                "{\"status\": {\"phase\": \"" + phase + "\"}}");
    }

    private void create(String target, String body) throws Exception {
        assertThat(send("POST", target, "application/json", body).path("kind").asString()).isNotEqualTo("Status");
    }

    private JsonNode send(String method, String target, String type, String body) throws Exception {
        return JsonMapper.shared().readTree(server.client()
                .send(method, target, Map.of("Content-Type", type), body.getBytes(StandardCharsets.UTF_8)).body());
    }

    private String text(String target) throws Exception {
        return new String(server.client().send("GET", target, Map.of(), null).body(), StandardCharsets.UTF_8);
    }

    private JsonNode get(String target) throws Exception {
        return JsonMapper.shared().readTree(text(target));
    }

    private static String values(JsonNode answer) {
        return answer.has("items")
                ? String.join(" ",
                        answer.path("items").valueStream().map(item -> item.path("value").asString()).toList())
                : answer.path("code") + " " + answer.path("message").asString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            namespaces/shop/pods/*/hits?labelSelector=app=web                              | 10 250m
            namespaces/shop/pods/*/hits?labelSelector=app=web&metricLabelSelector=code=500 | 1
            namespaces/shop/pods/*/other                                                   | ''
            namespaces/shop/pods/b/hits                                                    | 250m
            namespaces/shop/leases.coordination.k8s.io/l/age                               | 3
            namespaces/shop/metrics/users                                                  | 1k
            nodes/n/heat                                                                   | 61500m
            nodes/n/other | 404 metric other not found: Node n has no annotation custom.metrics.myriad.io/other
            nodes/m/heat                 | 404 nodes "m" not found
            namespaces/shop/shoes/s/size | 404 metric size not found: there is no namespaced resource shoes
            """)
    void customMetricsComeFromTheDescribedObjects(String path, String expected) throws Exception {
        assertThat(values(get(CUSTOM + path))).isEqualTo(expected);
    }

    @Test
    void eachVersionHasItsOwnFormat() throws Exception {
        JsonNode item = get(CUSTOM + "namespaces/shop/pods/a/hits").path("items").path(0);
        assertThat(item.at("/metric/name").asString()).isEqualTo("hits");
        assertThat(item.path("describedObject").toString())
                .isEqualTo("{\"kind\":\"Pod\",\"name\":\"a\",\"apiVersion\":\"v1\",\"namespace\":\"shop\"}");
        assertThat(get("/apis/custom.metrics.k8s.io/v1beta1/nodes/n/heat").at("/items/0/metricName").asString())
                .isEqualTo("heat");
    }

    @Test
    void invalidAnnotationsAreNamed() throws Exception {
        assertThat(values(get(CUSTOM + "namespaces/shop/pods/*/hits")))
                .startsWith("400 invalid annotation custom.metrics.myriad.io/hits of Pod c: labels must");
        assertThat(values(get(CUSTOM + "namespaces/shop/pods/c/hits"))).contains("use a value such as 30");
    }

    @Test
    void externalMetricsAreServedAndDiscoveredUntilAnAdapterRegisters() throws Exception {
        String queue = EXTERNAL + "namespaces/shop/queue%7Clength";
        assertThat(values(get(queue))).isEqualTo("30 5");
        assertThat(get(queue + "?labelSelector=env=prod").path("items").findValuesAsString("queue"))
                .containsExactly("orders");
        assertThat(values(get(queue + "?labelSelector=env=test"))).endsWith("with a series that matches env=test");
        assertThat(values(get(EXTERNAL + "namespaces/shop/wave"))).isEqualTo("7");
        assertThat(values(get(EXTERNAL + "namespaces/shop/wrong"))).startsWith("400 invalid annotation");
        assertThat(simulatedGroups()).isEmpty();

        create("/apis/autoscaling/v2/namespaces/shop/horizontalpodautoscalers",
                """
                        {"metadata": {"name": "h"}, "spec": {"maxReplicas": 3,
                         "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
                         "metrics": [
                          {"type": "External", "external": {"metric": {"name": "wave"}, "target": {"type": "Value", "value": "1"}}},
                          {"type": "Object", "object": {"metric": {"name": "age"}, "target": {"type": "Value", "value": "1"},
                           "describedObject": {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "name": "l"}}}]}}""");
        Await.until("the groups are discovered", () -> simulatedGroups().size() == 2);
        assertThat(get(CUSTOM).path("resources").findValuesAsString("name"))
                .containsExactly("leases.coordination.k8s.io/age");

        create("/apis/apiregistration.k8s.io/v1/apiservices", """
                {"metadata": {"name": "v1beta1.external.metrics.k8s.io"},
                 "spec": {"group": "external.metrics.k8s.io", "version": "v1beta1", "groupPriorityMinimum": 100,
                  "versionPriority": 100, "service": {"namespace": "shop", "name": "absent"}}}""");
        Await.until("requests go to the adapter", () -> text(queue).equals("service unavailable\n"));

        send("DELETE", "/apis/autoscaling/v2/namespaces/shop/horizontalpodautoscalers/h", "application/json", "");
        Await.until("only the adapter is discovered",
                () -> simulatedGroups().equals(List.of("external.metrics.k8s.io")));
    }

    private List<String> simulatedGroups() throws Exception {
        return get("/apis").path("groups").valueStream().map(group -> group.path("name").asString())
                .filter(name -> name.endsWith(".metrics.k8s.io")).toList();
    }
}
