package io.myriad.apiserver.golden;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.StatusException;
import io.myriad.api.batch.Batch;
import io.myriad.api.batch.BatchedResult;
import io.myriad.api.batch.BatchedWrite;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.kubeconfig.KubeConfig;
import io.myriad.testing.Await;
import io.myriad.testing.Peers;
import io.myriad.testing.StoreRelay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The connection to the store breaks after a write has been stored. The write is applied once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LostWritesTest {

    private static final String JSON = "application/json";
    private static final String JSON_PATCH = "application/json-patch+json";
    private static final String MERGE = "application/merge-patch+json";
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String SETS = "/apis/apps/v1/namespaces/default/replicasets";
    /** The response of kube-apiserver 1.37, except that it wraps this message in a 409 for a binding. */
    private static final String MESSAGE = "rpc error: code = Unavailable desc = error reading from server: EOF";
    private static final String STATUS = """
            {"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"%s","code":500}
            """.formatted(MESSAGE);
    private static final String SPEC = """
            "spec": {"containers": [{"name": "c", "image": "i"}]}""";
    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "NAME", "labels": {"test": "NAME"}}, %s}"""
            .formatted(SPEC);
    private static final String SET = """
            {"metadata": {"name": "NAME", "labels": {"test": "NAME"}}, "spec": {"selector": {"matchLabels": {"a": "b"}},
             "template": {"metadata": {"labels": {"a": "b"}}, %s}}}""".formatted(SPEC);
    private static final String LABEL = "{\"metadata\": {\"labels\": {\"written\": \"yes\"}}}";
    private static final String LABELLED = POD.replace("\"test\"", "\"written\": \"yes\", \"test\"");
    private static final String APPEND = """
            [{"op": "add", "path": "/spec/tolerations/-", "value": {"key": "appended", "operator": "Exists"}}]""";

    /**
     * A kind of write. {@code NAME} stands for the name of its object.
     *
     * @param kubectl the arguments with which kubectl sends it; {@code FILE} has the body
     * @param appliedOnce tests the list of the objects that have the test's label
     */
    record Write(String kind, String method, String path, String type, String body, String kubectl,
            Predicate<JsonNode> appliedOnce) {

        /** Whether an identical request of another client could have stored the same bytes. */
        boolean staysUnknown() {
            return List.of("update", "JSON patch", "scale").contains(kind);
        }

        String collection() {
            return path.startsWith(SETS) ? SETS : PODS;
        }

        @Override
        public String toString() {
            return kind;
        }
    }

    private GoldenServer server;
    private StoreRelay relay;
    private ApiClient component;
    private Path kubeconfig;
    private int names;

    @BeforeAll
    void start() throws Exception {
        server = GoldenServer.start(storePort -> {
            relay = new StoreRelay(storePort);
            return relay.url();
        }, "10.0.0.0/16", "--disable-admission-plugins=ServiceAccount");
        kubeconfig = Files.writeString(server.file("kubeconfig"), """
                clusters: [{name: c, cluster: {server: "%s", certificate-authority: ca.crt}}]
                users: [{name: u, user: {client-certificate: admin.crt, client-key: admin.key}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(server.url()));
        ClientOptions options = KubeConfig.read(kubeconfig).options(List.of(), "test");
        component = ApiClient.create(options.withRoute(options.route().ofComponent()), new SimpleMeterRegistry());
    }

    @AfterAll
    void stop() throws Exception {
        component.close();
        server.close();
        relay.close();
    }

    private static Predicate<JsonNode> has(String pointer, String value) {
        return items -> items.size() == 1 && items.path(0).at(pointer).asString("").equals(value);
    }

    private static boolean isAppendedOnce(JsonNode items) {
        return appended(items.path(0)) == 1;
    }

    private static long appended(JsonNode pod) {
        return pod.at("/spec/tolerations").valueStream().filter(one -> one.path("key").asString().equals("appended"))
                .count();
    }

    private static Stream<Write> writes() {
        String pod = PODS + "/NAME";
        Predicate<JsonNode> labelled = has("/metadata/labels/written", "yes");
        return Stream.of(new Write("create", "POST", PODS, JSON, LABELLED, "create --validate=false -f FILE", labelled),
                new Write("generateName", "POST", PODS, JSON,
                        LABELLED.replace("\"name\": \"NAME", "\"generateName\": \"NAME"),
                        "create --validate=false -f FILE", labelled),
                new Write("update", "PUT", pod, JSON, "CURRENT", "replace --validate=false -f FILE", labelled),
                new Write("JSON patch", "PATCH", pod, JSON_PATCH, APPEND,
                        "patch pod NAME --type=json --patch-file FILE",
                        LostWritesTest::isAppendedOnce),
                new Write("merge patch", "PATCH", pod, MERGE, LABEL, "patch pod NAME --type=merge --patch-file FILE",
                        labelled),
                new Write("strategic merge patch", "PATCH", pod, "application/strategic-merge-patch+json", LABEL,
                        "patch pod NAME --patch-file FILE", labelled),
                new Write("apply", "PATCH", pod + "?fieldManager=test", "application/apply-patch+yaml", LABELLED,
                        "apply --server-side --validate=false -f FILE", labelled),
                new Write("status", "PATCH", pod + "/status", MERGE, "{\"status\": {\"message\": \"written\"}}",
                        "patch pod NAME --subresource=status --patch-file FILE", has("/status/message", "written")),
                new Write("binding", "POST", pod + "/binding", JSON,
                        "{\"metadata\": {\"name\": \"NAME\"}, \"target\": {\"name\": \"n\"}}",
                        "create -f FILE --raw " + pod + "/binding", has("/spec/nodeName", "n")),
                new Write("eviction", "POST", pod + "/eviction", JSON,
                        "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"NAME\"}}",
                        "create -f FILE --raw " + pod + "/eviction",
                        items -> items.isEmpty() || items.toString().contains("DisruptionTarget")),
                new Write("scale", "PATCH", SETS + "/NAME/scale", MERGE, "{\"spec\": {\"replicas\": 3}}",
                        "scale replicaset NAME --replicas=3", has("/metadata/generation", "2")),
                new Write("delete", "DELETE", SETS + "/NAME", JSON, "{}", "delete replicaset NAME", JsonNode::isEmpty),
                new Write("delete a pod", "DELETE", pod, JSON, "{}", "delete pod NAME",
                        items -> items.isEmpty() || items.path(0).path("metadata").has("deletionTimestamp")),
                new Write("deletecollection", "DELETE", SETS + "?labelSelector=test%3DNAME", JSON, "{}",
                        "delete --raw " + SETS + "?labelSelector=test%3DNAME", JsonNode::isEmpty));
    }

    private static Stream<Write> unknownWrites() {
        return writes().filter(Write::staysUnknown);
    }

    private static Stream<Write> knownWrites() {
        return writes().filter(write -> !write.staysUnknown());
    }

    private static Stream<Write> batchedWrites() {
        return unknownWrites().filter(write -> Batch.allows(write.method, write.path.replace("NAME", "a"), 0));
    }

    private interface Client {
        void sendAndCheck(String name, String path, byte[] body) throws Exception;
    }

    private String create(String collection, String name) throws Exception {
        GoldenClient.Answer created = server.client().send("POST", collection, Map.of("Content-Type", JSON),
                (collection.equals(SETS) ? SET : POD).replace("NAME", name).getBytes(UTF_8));
        assertThat(created.code()).isEqualTo(201);
        return new String(created.body(), UTF_8);
    }

    /** Lists consistently, which also waits until the API server's watch on the store has caught up. */
    private JsonNode items(String target) throws Exception {
        JsonNode[] items = new JsonNode[1];
        Callable<Boolean> listed = () -> {
            GoldenClient.Answer answer = server.client().send("GET", target, Map.of(), null);
            items[0] = JsonMapper.shared().readTree(answer.body()).path("items");
            return answer.code() == 200;
        };
        Await.until("the API server has reconnected", listed);
        return items[0];
    }

    private void lose(Write write, Client client) throws Exception {
        String name = "lost-" + names++ + "x";
        String current = write.path.equals(PODS) ? "" : create(write.collection(), name);
        String body = write.body.equals("CURRENT")
                ? current.replace("\"labels\":{", "\"labels\":{\"written\":\"yes\",")
                : write.body.replace("NAME", name);
        String selected = write.collection() + "?labelSelector=test%3D" + name;
        items(selected);
        CompletableFuture<Void> lost = relay.loseResponseTo("/default/" + name);

        client.sendAndCheck(name, write.path.replace("NAME", name), body.getBytes(UTF_8));

        assertThat(lost).isCompleted();
        JsonNode stored = items(selected);
        assertThat(write.appliedOnce.test(stored)).as("%s", stored).isTrue();
    }

    @ParameterizedTest
    @MethodSource("knownWrites")
    void aWriteThatIsReadBackSucceeds(Write write) throws Exception {
        lose(write, (_, path, body) -> assertThat(
                server.client().send(write.method, path, Map.of("Content-Type", write.type), body).code())
                .isBetween(200, 201));
    }

    @ParameterizedTest
    @MethodSource("unknownWrites")
    void theResponseIsThatOfUpstream(Write write) throws Exception {
        lose(write, (_, path, body) -> {
            GoldenClient.Answer answer = server.client().send(write.method, path, Map.of("Content-Type", write.type),
                    body);
            assertThat(new String(answer.body(), UTF_8)).isEqualTo(STATUS);
            assertThat(answer.code()).isEqualTo(500);
            assertThat(answer.count("Retry-After")).isZero();
        });
    }

    @ParameterizedTest
    @MethodSource("unknownWrites")
    void aComponentDoesNotRepeatTheWrite(Write write) throws Exception {
        lose(write, (_, path, body) -> {
            String[] parts = (path + "?").split("\\?", -1);
            assertThatThrownBy(
                    () -> component
                            .send(ApiRequest.of(write.method, parts[0]).withQuery(parts[1]).withBody(write.type, body)))
                    .isInstanceOf(StatusException.class).hasMessage(MESSAGE).matches(ApiClient::mayBeApplied);
        });
    }

    @ParameterizedTest
    @MethodSource("batchedWrites")
    void theResultInABatchIsThatOfUpstream(Write write) throws Exception {
        lose(write, (_, path, body) -> {
            List<BatchedResult> results = new ArrayList<>();
            new BatchedResult.Decoder().accept(
                    server.client().send("POST", Batch.PATH, Map.of("Content-Type", Batch.MEDIA_TYPE),
                            BatchedWrite.encode(List.of(new BatchedWrite(write.method, path, JSON, write.type, body))))
                            .body(),
                    results::add);
            assertThat(results).singleElement().satisfies(result -> {
                assertThat(new String(result.body(), UTF_8)).isEqualTo(STATUS);
                assertThat(result.status()).isEqualTo(500);
                assertThat(result.retryAfter()).isEmpty();
            });
        });
    }

    @Test
    void aStoredServiceKeepsItsAddressAndNodePort() throws Exception {
        String services = "/api/v1/namespaces/default/services";
        String service = """
                {"metadata": {"name": "%s"}, "spec": {"type": "NodePort", "clusterIP": "%s", "ports": [{"port": 80, "nodePort": %d}]}}""";
        items(services);
        CompletableFuture<Void> lost = relay.loseResponseTo("/default/lost-service");

        assertThat(post(services, service.formatted("lost-service", "10.0.9.1", 30_001))).contains("\"uid\"");

        assertThat(lost).isCompleted();
        assertThat(items(services).toString()).contains("lost-service");
        assertThat(post(services, service.formatted("a", "10.0.9.1", 30_002))).contains("IP is already allocated");
        assertThat(post(services, service.formatted("b", "10.0.9.2", 30_001))).contains("port is already allocated");
    }

    private String post(String collection, String body) throws Exception {
        return new String(
                server.client().send("POST", collection, Map.of("Content-Type", JSON), body.getBytes(UTF_8)).body(),
                UTF_8);
    }

    @Test
    void aComponentRepeatsNoWriteOfItsBatches() throws Exception {
        List<String> pods = IntStream.range(100, 200).mapToObj(i -> "batched-" + i).toList();
        for (String name : pods) {
            component.send(ApiRequest.of("POST", PODS).withBody(JSON, POD.replace("NAME", name).getBytes(UTF_8)));
        }
        items(PODS);
        CompletableFuture<Void> lost = relay.loseResponseTo("/default/" + pods.get(50));

        List<CompletableFuture<ApiResponse>> patches = pods.stream().map(name -> component
                .sendAsync(ApiRequest.of("PATCH", PODS + "/" + name).withBody(JSON_PATCH, APPEND.getBytes(UTF_8))))
                .toList();
        CompletableFuture.allOf(patches.toArray(CompletableFuture[]::new)).exceptionally(_ -> null).get(1,
                TimeUnit.MINUTES);

        assertThat(lost).isCompleted();
        assertThat(patches.get(50)).isCompletedExceptionally();
        List<JsonNode> stored = items(PODS).valueStream()
                .filter(pod -> pods.contains(pod.at("/metadata/name").asString())).toList();
        for (int i = 0; i < pods.size(); i++) {
            assertThat(appended(stored.get(i))).as(pods.get(i))
                    .isBetween(patches.get(i).isCompletedExceptionally() ? 0L : 1L, 1L);
        }
        assertThat(new String(server.client().send("GET", "/metrics", Map.of(), null).body(), UTF_8))
                .containsPattern("myriad_batch_writes_sum [1-9]");
    }

    @Tag("clients")
    @ParameterizedTest
    @MethodSource("unknownWrites")
    void kubectlDoesNotRepeatTheWrite(Write write) throws Exception {
        lose(write, (name, _, body) -> {
            Path file = Files.write(server.file("body.json"), body);
            Path output = server.file("kubectl.log");
            List<String> command = new ArrayList<>(List.of(Peers.program("kubectl").toString(),
                    "--kubeconfig=" + kubeconfig, "--cache-dir=" + server.file("cache")));
            Stream.of(write.kubectl.split(" "))
                    .forEach(word -> command.add(word.equals("FILE") ? file.toString() : word.replace("NAME", name)));
            Process kubectl = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(kubectl.waitFor(1, TimeUnit.MINUTES)).isTrue();
                assertThat(Files.readString(output)).contains(MESSAGE);
                assertThat(kubectl.exitValue()).isOne();
            } finally {
                kubectl.destroyForcibly();
            }
        });
    }
}
