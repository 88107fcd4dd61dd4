package io.myriad.apiserver.golden;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Evictions of pods in all their states, over budgets in all theirs; the file says what a real API server v1.37.2 did. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedServer.class)
class EvictionTest {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Map<String, String> TYPE = Map.of("Content-Type", "application/json");

    private GoldenServer server;

    @BeforeAll
    void start(GoldenServer shared) {
        server = shared;
    }

    private ObjectNode send(String method, String target, Object body) throws Exception {
        return (ObjectNode) JSON.readTree(server.client()
                .send(method, target, TYPE, body.toString().getBytes(StandardCharsets.UTF_8)).body());
    }

    private ObjectNode made(String method, String target, Object body) throws Exception {
        ObjectNode answer = send(method, target, body);
        assertThat(answer.path("kind").asString("")).as(answer.toString()).isNotEqualTo("Status");
        return answer;
    }

    private void pod(JsonNode fact, String pods) throws Exception {
        ObjectNode pod = made("POST", pods, """
                {"metadata": {"name": "p", "labels": {"a": "true"}}, "spec": {"nodeName": "node",
                 "automountServiceAccountToken": false, "containers": [{"name": "c", "image": "i"}]}}""");
        ObjectNode status = pod.putObject("status").put("phase", fact.path("phase").asString(""));
        if (fact.has("ready")) {
            status.putArray("conditions").addObject().put("type", "Ready").put("status",
                    fact.path("ready").asString(""));
        }
        made("PUT", pods + "/p/status", pod);
        if (fact.path("terminating").booleanValue(false)) {
            made("DELETE", pods + "/p", "{\"gracePeriodSeconds\": 300}");
        }
    }

    private void budget(JsonNode fact, String budgets) throws Exception {
        ObjectNode sent = JSON.createObjectNode();
        sent.putObject("metadata").set("name", fact.path("name"));
        sent.set("spec", ((ObjectNode) fact.path("spec").deepCopy()).put("maxUnavailable", 1));
        ObjectNode budget = made("POST", budgets, sent);
        ObjectNode status = (ObjectNode) fact.path("status").deepCopy();
        for (int i = 0; i < fact.path("disrupted").intValue(0); i++) {
            status.withObjectProperty("disruptedPods").put("p" + i, "2026-01-01T00:00:00Z");
        }
        budget.set("status", status);
        made("PUT", budgets + "/" + fact.path("name").asString("") + "/status", budget);
    }

    private ObjectNode evicted(JsonNode fact, String pods, String budgets) throws Exception {
        ObjectNode eviction = JSON.createObjectNode().put("apiVersion", "policy/v1").put("kind", "Eviction");
        eviction.putObject("metadata").put("name", fact.path("body_name").asString("p"));
        if (fact.has("options")) {
            eviction.set("deleteOptions", fact.path("options"));
        }
        JsonNode answer = send("POST", pods + "/p/eviction" + fact.path("query").asString(""), eviction);
        ObjectNode result = JSON.createObjectNode();
        result.set("code", answer.path("code"));
        if (answer.has("reason")) {
            result.set("reason", answer.path("reason"));
        }
        if (answer.has("message")) {
            result.put("message", answer.path("message").asString("").replaceAll("in record \\([^)]*\\)",
                    "in record (X)"));
        }
        for (JsonNode cause : answer.path("details").path("causes")) {
            result.withArrayProperty("causes").addArray().add(cause.path("reason")).add(cause.path("message"));
        }
        if (answer.path("details").has("retryAfterSeconds")) {
            result.set("retry", answer.path("details").path("retryAfterSeconds"));
        }
        JsonNode metadata = send("GET", pods + "/p", "").path("metadata");
        result.put("pod", !metadata.has("uid") ? "gone" : metadata.has("deletionTimestamp") ? "terminating" : "there");
        if (metadata.has("deletionGracePeriodSeconds")) {
            result.set("grace", metadata.path("deletionGracePeriodSeconds"));
        }
        result.putArray("budgets");
        for (JsonNode budget : fact.path("budgets")) {
            JsonNode status = send("GET", budgets + "/" + budget.path("name").asString(""), "").path("status");
            ObjectNode left = result.withArrayProperty("budgets").addObject();
            left.set("allowed", status.path("disruptionsAllowed"));
            if (!status.path("disruptedPods").isEmpty()) {
                left.put("disrupted", status.path("disruptedPods").size());
            }
            if (!status.path("conditions").isEmpty()) {
                left.set("reason", status.path("conditions").path(0).path("reason"));
            }
        }
        return result;
    }

    @Test
    void evictionsDoWhatTheRealServersDo() throws Exception {
        List<String> different = new ArrayList<>();
        int count = 0;
        try (InputStream in = EvictionTest.class.getResourceAsStream("/golden/evictions.jsonl")) {
            for (String line : new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8).lines()
                    .toList()) {
                JsonNode fact = JSON.readTree(line);
                String namespace = "e" + count++;
                made("POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"" + namespace + "\"}}");
                made("POST", "/api/v1/namespaces/" + namespace + "/serviceaccounts",
                        "{\"metadata\": {\"name\": \"default\"}}");
                String pods = "/api/v1/namespaces/" + namespace + "/pods";
                String budgets = "/apis/policy/v1/namespaces/" + namespace + "/poddisruptionbudgets";
                if (fact.has("phase")) {
                    pod(fact, pods);
                }
                for (JsonNode budget : fact.path("budgets")) {
                    budget(budget, budgets);
                }
                JsonNode result = evicted(fact, pods, budgets);
                if (!result.equals(fact.path("expected"))) {
                    different.add(fact.path("name").asString("") + ":\n  " + result + "\n  instead of\n  "
                            + fact.path("expected"));
                }
            }
        }
        assertThat(String.join("\n", different)).isEmpty();
    }
}
