package io.myriad.apiserver.golden;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.batch.Batch;
import io.myriad.api.batch.BatchedResult;
import io.myriad.api.batch.BatchedWrite;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.kubeconfig.KubeConfig;
import io.myriad.testing.Await;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Batches and omitted response parts, which only Myriad's components ask for. */
class BatchesTest {
    private static final String JSON = "application/json";
    private static final String EVENTS = "/api/v1/namespaces/default/events";
    private static final String NODE_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
    private static final String POLICY = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules:
            - {level: Metadata, namespaces: [kube-node-lease, kube-public]}
            - {level: Metadata, nonResourceURLs: [/myriad.io/batch]}
            """;

    @TempDir
    static Path directory;
    private static GoldenServer server;

    @BeforeAll
    static void start() throws Exception {
        server = GoldenServer.start("10.0.0.0/16", "--enable-admission-plugins=NodeRestriction",
                "--audit-policy-file=" + Files.writeString(directory.resolve("policy.yaml"), POLICY),
                "--audit-log-path=" + directory.resolve("audit.log"));
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    private static byte[] named(String name) {
        return "{\"metadata\":{\"name\":\"%s\"},\"involvedObject\":{\"namespace\":\"default\"}}".formatted(name)
                .getBytes(UTF_8);
    }

    private static BatchedWrite create(String path, String name) {
        return new BatchedWrite("POST", path, JSON, JSON, named(name));
    }

    private static GoldenClient.Answer send(GoldenClient client, Map<String, String> headers, BatchedWrite... writes)
            throws Exception {
        Map<String, String> all = new HashMap<>(headers);
        all.put("Content-Type", Batch.MEDIA_TYPE);
        return client.send("POST", Batch.PATH, all, BatchedWrite.encode(List.of(writes)));
    }

    private static List<Integer> statuses(GoldenClient.Answer answer) {
        List<BatchedResult> results = new ArrayList<>();
        new BatchedResult.Decoder().accept(answer.body(), results::add);
        return results.stream().sorted(Comparator.comparingInt(BatchedResult::index)).map(BatchedResult::status)
                .toList();
    }

    private static List<String> audited(String user) throws IOException {
        String log = Files.readString(directory.resolve("audit.log"));
        return log.substring(0, log.lastIndexOf('\n') + 1).lines().map(JsonMapper.shared()::readTree)
                .filter(event -> event.at("/impersonatedUser/username").asString("").equals(user))
                .map(event -> event.at("/objectRef/resource").asString() + " " + event.at("/responseStatus/code"))
                .toList();
    }

    @Test
    void eachWriteIsAuthorizedAdmittedAndAudited() throws Exception {
        GoldenClient.Answer answer = send(server.client(),
                Map.of("Impersonate-User", "system:node:n1", "Impersonate-Group", "system:nodes"),
                create(NODE_LEASES, "n1"), create(NODE_LEASES, "n2"),
                new BatchedWrite("POST", "/api/v1/namespaces/kube-public/pods/web/binding", JSON, JSON, named("web")),
                new BatchedWrite("POST", NODE_LEASES, JSON, JSON, "{".getBytes(UTF_8)));

        assertThat(statuses(answer)).containsExactly(201, 403, 403, 400);
        Await.until("all writes are audited", () -> audited("system:node:n1").size() == 4);
        assertThat(audited("system:node:n1")).containsExactlyInAnyOrder("leases 201", "leases 403", "pods 403",
                "leases 400");
    }

    @Test
    void aBatchGrantsNoPermissions() throws Exception {
        BatchedWrite write = create(EVENTS, "stranger");

        assertThat(statuses(send(server.stranger(), Map.of(), write))).containsExactly(403);
        assertThat(send(server.stranger(), Map.of("Authorization", "Bearer wrong"), write).code()).isEqualTo(401);
    }

    @Test
    void noWriteOfAnInvalidBatchRuns() throws Exception {
        GoldenClient.Answer answer = send(server.client(), Map.of(), create(EVENTS, "beside-invalid"),
                create("/api/v1/namespaces/default/secrets", "secret"));

        assertThat(answer.code()).isEqualTo(400);
        assertThat(server.client().send("GET", EVENTS + "/beside-invalid", Map.of(), null).code()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({"400,10,", "401,10,wrong", "401,100000,wrong", "413,4000000,"})
    void aRejectedBatchIsAudited(int code, int bytes, String token) throws Exception {
        String id = code + "-" + bytes;
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", Batch.MEDIA_TYPE, "Audit-Id", id));
        if (token != null) {
            headers.put("Authorization", "Bearer " + token);
        }

        assertThat(server.stranger().send("POST", Batch.PATH, headers, new byte[bytes]).code()).isEqualTo(code);

        Await.until("the batch is audited", () -> Files.readAllLines(directory.resolve("audit.log")).stream()
                .map(JsonMapper.shared()::readTree).anyMatch(event -> event.path("auditID").asString().equals(id)
                        && event.at("/responseStatus/code").asInt() == code));
    }

    @Test
    void otherClientsSeeNoSignOfBatches() throws Exception {
        assertThat(server.client().send("GET", EVENTS, Map.of(), null).count(Batch.SUPPORT_HEADER)).isZero();
    }

    @Test
    void aComponentBatchesConcurrentWrites() throws Exception {
        try (ApiClient client = component()) {
            client.send(post("first"));
            double before = batchedWrites();
            List<CompletableFuture<ApiResponse>> writes = IntStream.range(0, 500)
                    .mapToObj(i -> client.sendAsync(post("concurrent-" + i))).toList();

            for (CompletableFuture<ApiResponse> write : writes) {
                assertThat(write.get(1, TimeUnit.MINUTES).code()).isEqualTo(201);
                assertThat(write.get().body()).isEmpty();
            }
            assertThat(batchedWrites()).isGreaterThan(before);
            assertThat(client.get(ApiPath.of(Resources.EVENTS).in("default").named("concurrent-499"))).isNotNull();
        }
    }

    @Test
    void aComponentGetsEverythingButManagedFields() throws Exception {
        ApiPath path = ApiPath.of(Resources.EVENTS).in("default").named("projected");
        server.client().send("POST", EVENTS, Map.of("Content-Type", JSON), named("projected"));
        ObjectNode whole = ApiObject
                .of(server.client().send("GET", path.text(), Map.of("Accept", ApiRequest.PROTOBUF), null).body())
                .copy();

        JsonNode managed = whole.withObjectProperty("metadata").remove("managedFields");

        assertThat(managed).isNotEmpty();
        try (ApiClient client = component()) {
            assertThat(client.get(path).toString()).isEqualTo(whole.toString());
        }
    }

    @Test
    void aWatchOfOneObjectHasTheScopeResource() throws Exception {
        server.client().stream("/api/v1/namespaces/default/configmaps?watch=true&fieldSelector=metadata.name%3Da"
                + "&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&timeoutSeconds=1",
                Map.of());

        assertThat(metrics()).anyMatch(line -> line.startsWith("apiserver_watch_list_duration_seconds_count")
                && line.contains("resource=\"configmaps\",scope=\"resource\""));
    }

    private static ApiRequest post(String name) {
        return ApiRequest.of("POST", EVENTS).withBody(JSON, named(name)).withoutResponseBody();
    }

    private static List<String> metrics() throws Exception {
        return new String(server.client().send("GET", "/metrics", Map.of(), null).body(), UTF_8).lines().toList();
    }

    private static double batchedWrites() throws Exception {
        return metrics().stream().filter(line -> line.startsWith("myriad_batch_writes_sum"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' ')))).sum();
    }

    private static ApiClient component() throws IOException {
        Path file = Files.writeString(server.file("kubeconfig"), """
                clusters: [{name: c, cluster: {server: "%s", certificate-authority: ca.crt}}]
                users: [{name: u, user: {client-certificate: admin.crt, client-key: admin.key}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(server.url()));
        ClientOptions options = KubeConfig.read(file).options(List.of(), "test");
        return ApiClient.create(options.withRoute(options.route().ofComponent()), new SimpleMeterRegistry());
    }
}
