package io.myriad.hollow.stage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.FlatEvent;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Resources;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.http.Route;

import static org.assertj.core.api.Assertions.assertThat;

/** What is sent to the API when objects reach their stages. */
class StagePlayerTest {
    private final AtomicInteger versions = new AtomicInteger();
    private final FakeStageHost host = new FakeStageHost();

    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private final AtomicBoolean clockFails = new AtomicBoolean();
    private HttpServer server;
    private ApiClient client;
    private EventRecorder events;

    @BeforeEach
    void start() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 5);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            boolean event = exchange.getRequestURI().getPath().endsWith("/events");
            String user = exchange.getRequestHeaders().getFirst("Impersonate-User");
            requests.add((user == null ? "" : "as " + user + " ") + exchange.getRequestMethod() + " "
                    + exchange.getRequestURI().getPath() + " "
                    + (event
                            ? FlatEvent.read(body, FlatEvent.Api.CORE).message()
                            : new String(body, StandardCharsets.UTF_8)));
            byte[] answer = pod("", "'phase':'Running'").toString().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        client = ApiClient.create(
                new ClientOptions(List.of(url), Credentials.NONE, "test", 1, 10, 10, 10_000, 100, Route.DIRECT),
                new SimpleMeterRegistry());
        events = new EventRecorder(client, EventRecorder.Api.CORE, "kubelet", "", InstantSource.system(),
                new SimpleMeterRegistry());
    }

    @AfterEach
    void stop() throws IOException {
        events.close();
        client.close();
        server.stop(0);
    }

    private static ObjectNode pod(String metadata, String status) {
        return (ObjectNode) JsonMapper.shared().readTree(("{'metadata':{'name':'web','namespace':'default','uid':'u'"
                + metadata + "},'spec':{'nodeName':'node-1'},'status':{" + status + "}}").replace('\'', '"'));
    }

    /** Returns a new version of the pod. */
    private ApiObject version(String metadata, String status) {
        return ApiObject.of(pod(",'resourceVersion':'" + versions.incrementAndGet() + "'" + metadata, status));
    }

    private static List<Stage> stages(String... specs) {
        return Arrays.stream(specs).map(spec -> StageReader.read(YamlReader.read(
                ("{apiVersion: kwok.x-k8s.io/v1alpha1, kind: Stage, metadata: {name: s}, spec: {resourceRef: {kind: Pod}, "
                        + spec + "}}").getBytes(StandardCharsets.UTF_8))))
                .toList();
    }

    private StagePlayer player(String... specs) {
        StagePlayer player = new StagePlayer(Stage.POD, Resources.PODS, false,
                new StageWriter(client, new Discovery(client, System::nanoTime), events), host, () -> {
                    if (clockFails.getAndSet(false)) {
                        throw new StackOverflowError("on purpose");
                    }
                    return Instant.now();
                }, new Random(1));
        player.use(stages(specs));
        return player;
    }

    private String request() throws InterruptedException {
        return requests.poll(20, TimeUnit.SECONDS);
    }

    @Test
    void patchesAndDeletesAPodWhenItsTimeHasCome() throws InterruptedException {
        try (StagePlayer player = player("""
                selector: {matchExpressions: [{key: .status.phase, operator: DoesNotExist}]},
                delay: {durationMilliseconds: 20}, next: {statusTemplate: "podIP: {{ PodIP }}"}""", """
                selector: {matchExpressions: [{key: .status.phase, operator: Exists}]}, next: {delete: true}""")) {
            player.observe(version("", ""));
            assertThat(request()).isEqualTo("PATCH /api/v1/namespaces/default/pods/web/status "
                    + "{\"status\":{\"podIP\":\"10.128.1.2\"}}");
            player.observe(version("", "'phase':'Running'"));
            assertThat(request()).startsWith("DELETE /api/v1/namespaces/default/pods/web ").contains("\"uid\":\"u\"");
        }
    }

    @Test
    void anObjectWhoseStageFailsGetsAnEventAndThePlayerGoesOn() throws InterruptedException {
        try (StagePlayer player = player("""
                selector: {matchExpressions: [{key: .status.phase, operator: DoesNotExist}]},
                next: {statusTemplate: "a: {{ YAML . 1000000000 }}"}""", """
                selector: {matchExpressions: [{key: .status.phase, operator: Exists}]}, next: {delete: true}""")) {
            clockFails.set(true);
            player.observe(version("", ""));
            assertThat(request()).endsWith("events Failed to choose a stage: java.lang.StackOverflowError: on purpose");
            player.observe(version("", ""));
            assertThat(request()).endsWith("events Failed to play stage s: exceeded the work limit of 2000000 steps");
            player.observe(version("", "'phase':'Running'"));
            assertThat(request()).startsWith("DELETE ");
        }
    }

    @Test
    void aChangeBeforeTheTimeCountsAnew() throws InterruptedException {
        try (StagePlayer player = player("""
                selector: {matchExpressions: [{key: .status.phase, operator: DoesNotExist}]},
                delay: {durationMilliseconds: 60000}, next: {delete: true}""", """
                selector: {matchExpressions: [{key: .status.phase, operator: Exists}]},
                next: {event: {type: Normal, reason: Changed, message: hello}}""")) {
            player.observe(version("", ""));
            player.observe(version("", "'phase':'Running'"));
            assertThat(request()).isEqualTo("POST /api/v1/namespaces/default/events hello");
            assertThat(requests).isEmpty();
        }
    }

    @Test
    void theNextStageFollowsAtOnceOnRequest() throws InterruptedException {
        try (StagePlayer player = player("""
                selector: {matchExpressions: [{key: .status.phase, operator: DoesNotExist}]}, immediateNextStage: true,
                next: {finalizers: {add: [{value: a/b}]}}""", """
                selector: {matchExpressions: [{key: .status.phase, operator: Exists}]}, next: {delete: true}""")) {
            player.observe(version("", ""));
            assertThat(request()).isEqualTo("PATCH /api/v1/namespaces/default/pods/web "
                    + "{\"metadata\":{\"finalizers\":[\"a/b\"]}}");
            assertThat(request()).startsWith("DELETE ");
        }
    }

    @Test
    void aStageThatWritesTheStatusHoldsThePodWhileItIsInScope() throws InterruptedException {
        String labelled = ",'labels':{'chaos':'on'}";
        try (StagePlayer player = player(
                """
                        selector: {matchLabels: {chaos: "on"}, matchExpressions: [{key: .status.reason, operator: DoesNotExist}]},
                        next: {statusTemplate: "reason: Chaos", statusPatchAs: {username: monkey}}""")) {
            ApiObject plain = version("", "");
            player.observe(plain);
            assertThat(player.holds("u")).isFalse();
            player.observe(version(labelled, ""));
            assertThat(player.holds("u")).isTrue();
            assertThat(request()).startsWith("as monkey PATCH ");
            player.observe(plain); // from a watch that lags
            player.observe(version(labelled, "'reason':'Chaos'"));
            assertThat(player.holds("u")).isTrue();
            player.observe(version("", "'reason':'Chaos'"));
            assertThat(host.handOvers.poll(20, TimeUnit.SECONDS)).isEqualTo("u");
            assertThat(host.handOvers.poll(20, TimeUnit.SECONDS)).isEqualTo("u");
            assertThat(player.holds("u")).isFalse();
        }
    }

    @Test
    void aNodeStaysHeldWhenTheOneThatItReplacedIsForgotten() {
        try (StagePlayer player = new StagePlayer(Stage.NODE, Resources.NODES, false,
                new StageWriter(client, new Discovery(client, System::nanoTime), events), host, InstantSource.system(),
                new Random(1))) {
            player.use(stages("selector: {}, delay: {durationMilliseconds: 3600000}, next: {statusTemplate: 'a: b'}"));
            for (String uid : List.of("old", "new")) {
                ObjectNode node = JsonMapper.shared().createObjectNode();
                node.putObject("metadata").put("name", "node-1").put("uid", uid).put("resourceVersion", "1");
                player.observe(ApiObject.of(node));
            }
            player.forget("old");
            assertThat(player.holds("node-1")).isTrue();
            player.forget("new");
            assertThat(player.holds("node-1")).isFalse();
        }
    }

    @Test
    void aStageThatDeletesHoldsOnlyATerminatingPodAndUntilItIsRemoved() {
        try (StagePlayer player = player("selector: {}, delay: {durationMilliseconds: 60000}, next: {delete: true}")) {
            player.observe(version("", ""));
            assertThat(player.holds("u")).isFalse();
            ApiObject terminating = version(",'deletionTimestamp':'2026-01-01T00:00:00Z'", "");
            player.observe(terminating);
            assertThat(player.holds("u")).isTrue();
            player.use(stages());
            player.observe(terminating);
            assertThat(player.holds("u")).isFalse();
        }
    }

    @Test
    void aSelectorThatFailsDoesNotAffectOtherStages() throws InterruptedException {
        try (StagePlayer player = player(
                "selector: {matchExpressions: [{key: '." + "|[.,.]".repeat(40) + "|..', operator: Exists}]}",
                "selector: {}, next: {delete: true}")) {
            player.observe(version("", ""));
            assertThat(List.of(request(), request())).anyMatch(request -> request.startsWith("DELETE "))
                    .anyMatch(request -> request.contains("Failed to match stage s: "));
        }
    }
}
