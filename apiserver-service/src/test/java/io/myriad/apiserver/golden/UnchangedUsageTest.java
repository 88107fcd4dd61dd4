package io.myriad.apiserver.golden;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.model.simulation.SimulatedUsage;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** An autoscaler's list of pod metrics is answered without items only while their values are those that it has. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnchangedUsageTest {
    private GoldenServer server;

    @BeforeAll
    void start() throws Exception {
        server = GoldenServer.start("10.0.0.0/16", "--simulated-metrics");
    }

    @AfterAll
    void stop() throws Exception {
        server.close();
    }

    private JsonNode send(String method, String target, String json) throws Exception {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        return JsonMapper.shared().readTree(server.client().send(method, target, Map.of("Content-Type", type),
                json.isEmpty() ? null : json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)).body());
    }

    /** Creates a namespace and a node of this name, with one running pod, and returns the pod's path. */
    private String createPod(String name) throws Exception {
        String metadata = "'metadata':{'name':'" + name + "'}";
        String pods = "/api/v1/namespaces/" + name + "/pods";
        send("POST", "/api/v1/namespaces", "{" + metadata + "}");
        send("POST", "/api/v1/namespaces/" + name + "/serviceaccounts", "{'metadata':{'name':'default'}}");
        send("POST", "/api/v1/nodes",
                "{" + metadata + ",'status':{'nodeInfo':{'containerRuntimeVersion':'hollow://1'}}}");
        send("POST", pods,
                "{" + metadata + ",'spec':{'nodeName':'" + name + "','containers':[{'name':'c','image':'i'}]}}");
        send("PATCH", pods + "/" + name + "/status", "{'status':{'phase':'Running'}}");
        return pods + "/" + name;
    }

    private JsonNode list(String namespace, String version) throws Exception {
        return send("GET", "/apis/metrics.k8s.io/v1beta1/namespaces/" + namespace + "/pods?"
                + SimulatedUsage.UNLESS_VERSION + "=" + version, "");
    }

    /** Follows the list as an autoscaler does, until it has the given CPU usage and is unchanged. Returns its version. */
    private String awaitUnchanged(String namespace, String since, String cpu) {
        AtomicReference<String> version = new AtomicReference<>(since);
        AtomicReference<String> usage = new AtomicReference<>("not listed");
        Await.until("an unchanged usage of " + cpu, () -> {
            JsonNode list = list(namespace, version.get());
            if (list.has(SimulatedUsage.UNCHANGED_AT)) {
                return usage.get().equals(cpu) && !list.has("items");
            }
            version.set(list.at("/metadata/resourceVersion").asString("none"));
            usage.set(list.at("/items/0/containers/0/usage/cpu").asString("nothing"));
            return false;
        });
        return version.get();
    }

    @Test
    void changesOfPodsAndNodesAreListed() throws Exception {
        String pod = createPod("shop");
        String version = awaitUnchanged("shop", "none", "1m");
        send("PATCH", pod, "{'metadata':{'annotations':{'myriad.io/cpu':'300m'}}}");
        version = awaitUnchanged("shop", version, "300m");
        send("PATCH", "/api/v1/nodes/shop/status",
                "{'status':{'nodeInfo':{'containerRuntimeVersion':'containerd://2'}}}");
        awaitUnchanged("shop", version, "nothing");
    }

    @Test
    void usageThatChangesWithTimeHasNoVersion() throws Exception {
        String pod = createPod("wave");
        awaitUnchanged("wave", "none", "1m");
        send("PATCH", pod, "{'metadata':{'annotations':{'myriad.io/cpu':'100m..500m/1h'}}}");
        Await.until("the list has no version", () -> !list("wave", "none").path("metadata").has("resourceVersion"));
        assertThat(list("wave", "none").path("items").size()).isOne();
    }
}
