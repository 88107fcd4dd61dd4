package io.myriad.apiserver.golden;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.api.value.Quantity;
import io.myriad.apiserver.admission.webhook.HookServer;
import io.myriad.model.flow.Throttle;
import io.myriad.testing.Await;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Throttles and dead webhooks on a whole server. */
@Timeout(120)
final class CostlyClientsTest {
    private static final String SCHEMAS = "/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private static GoldenServer server;

    @BeforeAll
    static void start() throws Exception {
        server = GoldenServer.start();
        create("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", """
                {"metadata": {"name": "everybody"}, "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"},
                 "subjects": [{"kind": "Group", "name": "system:authenticated"}]}""");
        Await.until("everybody is authorized", () -> send("anybody", "GET", MAPS, "").code() == 200);
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    private static GoldenClient.Answer send(String user, String method, String path, String body) throws IOException {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
        if (!user.isEmpty()) {
            headers.put("Impersonate-User", user);
        }
        return server.client().send(method, path, headers, body.isEmpty() ? null : body.getBytes(UTF_8));
    }

    private static void create(String path, String object) throws IOException {
        GoldenClient.Answer answer = send("", "POST", path, object);
        assertThat(answer.code()).as(new String(answer.body(), UTF_8)).isEqualTo(201);
    }

    private static BufferedReader watch(HttpClient client, String user) throws IOException, InterruptedException {
        HttpResponse<InputStream> response = client.send(
                HttpRequest.newBuilder(server.url().resolve(MAPS + "?watch=true")).header("Impersonate-User", user)
                        .build(),
                HttpResponse.BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        return new BufferedReader(new InputStreamReader(response.body(), UTF_8));
    }

    @Test
    void aBlockEndsOnlyThatUsersWatchesAndCanBeUndone() throws Exception {
        try (HttpClient client = HttpClient.newBuilder().sslContext(server.adminTls()).build();
                BufferedReader blocked = watch(client, "mallory");
                BufferedReader other = watch(client, "jane")) {
            create(SCHEMAS, new Throttle("mallory", Quantity.ZERO).flowSchema("blocked").toString());
            assertThat(blocked.lines()).allMatch(line -> line.contains("ADDED"));
            for (String path : new String[]{MAPS, "/version", "/api/v1/namespaces/default/pods/a/log"}) {
                GoldenClient.Answer refusal = send("mallory", "GET", path, "");
                assertThat(refusal.code()).isEqualTo(429);
                assertThat(new String(refusal.body(), UTF_8)).contains("FlowSchema blocked");
            }
            create(MAPS, "{\"metadata\": {\"name\": \"later\"}}");
            assertThat(other.lines().anyMatch(line -> line.contains("later"))).isTrue();
        }
        send("", "DELETE", SCHEMAS + "/blocked", "");
        Await.until("the block has ended", () -> send("mallory", "GET", MAPS, "").code() == 200);
    }

    @Test
    void aLimitReopensWatchesAndStillServes() throws Exception {
        try (HttpClient client = HttpClient.newBuilder().sslContext(server.adminTls()).build()) {
            try (BufferedReader before = watch(client, "greedy")) {
                create(SCHEMAS, new Throttle("greedy", Quantity.parse("500m")).flowSchema("limited").toString());
                assertThat(before.lines()).allMatch(line -> line.contains("ADDED"));
            }
            try (BufferedReader after = watch(client, "greedy")) {
                assertThat(send("greedy", "POST", MAPS, "{\"metadata\": {\"name\": \"own\"}}").code()).isEqualTo(201);
                assertThat(after.lines().anyMatch(line -> line.contains("\"own\""))).isTrue();
            }
        }
    }

    @Test
    void aRejectingLevelWithoutSharesServesNothing() throws Exception {
        create("/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations",
                """
                        {"metadata": {"name": "jail"},
                         "spec": {"type": "Limited", "limited": {"nominalConcurrencyShares": 0, "limitResponse": {"type": "Reject"}}}}""");
        create(SCHEMAS, """
                {"metadata": {"name": "jail"}, "spec": {"priorityLevelConfiguration": {"name": "jail"}, "rules": [
                  {"subjects": [{"kind": "User", "user": {"name": "prisoner"}}],
                   "nonResourceRules": [{"verbs": ["*"], "nonResourceURLs": ["*"]}]}]}}""");
        Await.until("a single request is rejected", () -> send("prisoner", "GET", "/version", "").code() == 429);
    }

    @Test
    void aLeadersLeaseDoesNotAwaitADeadWebhookWhoseFailureIsIgnored() throws Exception {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";
        CompletableFuture<Void> never = new CompletableFuture<>();
        try (HookServer hook = new HookServer("127.0.0.1")) {
            hook.answers(_ -> {
                never.join();
                return null;
            });
            String webhook = """
                    {"name": "%s.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None",
                     "failurePolicy": "Ignore", "timeoutSeconds": 30,
                     "clientConfig": {"url": "https://127.0.0.1:%d/hook", "caBundle": "%s"},
                     "rules": [{"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["leases"]}]}""";
            create("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                    "{\"metadata\": {\"name\": \"dead\"}, \"webhooks\": [%s, %s]}".formatted(
                            webhook.formatted("a", hook.port(), hook.authorities()),
                            webhook.formatted("b", hook.port(), hook.authorities())));
            try {
                Await.until("the webhook has been called", () -> {
                    // The request's own timeout ends it before the webhook's would.
                    assertThat(send("system:kube-scheduler", "POST", leases + "?timeout=20s",
                            "{\"metadata\": {\"generateName\": \"leader-\"}}").code()).isEqualTo(201);
                    return !hook.requests().isEmpty();
                });
            } finally {
                never.cancel(true);
            }
        }
    }
}
