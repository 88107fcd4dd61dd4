package io.myriad.scheduler.extender;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.scheduler.config.ExtenderSettings;
import io.myriad.scheduler.core.ClusterState;
import io.myriad.scheduler.core.Decision;
import io.myriad.scheduler.core.ExtenderException;
import io.myriad.scheduler.core.Extenders;
import io.myriad.scheduler.core.Nodes;
import io.myriad.scheduler.core.Profile;
import io.myriad.scheduler.core.ProfileScheduler;
import io.myriad.scheduler.device.DeviceRequirements;
import io.myriad.scheduler.model.Pod;

import static io.myriad.scheduler.core.Pods.pods;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class HttpExtendersTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Pod pod = pods().cpu(100).waiting("p");
    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final Map<String, JsonNode> questions = new ConcurrentHashMap<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        end.countDown();
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String verb = exchange.getRequestURI().getPath().substring(1);
        questions.put(verb, JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes()));
        String answer = answers.getOrDefault(verb, "");
        if (answer.equals("never")) {
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        byte[] bytes = answer.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(answer.isEmpty() ? 503 : 200, bytes.length == 0 ? -1 : bytes.length);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write(bytes);
        }
    }

    private HttpExtenders extenders(boolean knowsNodes, boolean ignorable, Duration timeout, String... resources)
            throws IOException {
        ExtenderSettings settings = new ExtenderSettings(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), "filter", "prioritize", 3, "preempt",
                "bind", timeout, knowsNodes, Set.of(resources), ignorable,
                new ExtenderSettings.Tls(false, null, null, null));
        return new HttpExtenders(List.of(settings), new HttpExtenders.Objects() {
            @Override
            public JsonNode pod(Pod asked) {
                return JsonMapper.shared().createObjectNode().put("kind", "Pod").put("name", asked.name());
            }

            @Override
            public JsonNode node(String name) {
                return JsonMapper.shared().readTree("{\"metadata\":{\"name\":\"" + name + "\"}}");
            }
        });
    }

    private Decision decide(Extenders extenders) {
        ClusterState cluster = new ClusterState();
        List.of("a", "b", "c").forEach(name -> cluster.setNode(Nodes.node(name).build()));
        return ProfileScheduler.of(Profile.standard("default-scheduler"), cluster, extenders, new Random(1)).algorithm()
                .decide(pod, 0);
    }

    @Test
    void haveASayInDecisions() throws IOException {
        answers.put("filter", "{'NodeNames':['a','c'],'FailedNodes':{'b':'no licence'}}");
        answers.put("prioritize", "[{'Host':'a','Score':1},{'Host':'c','Score':2}]");
        assertThat(decide(extenders(true, false, PATIENCE)))
                .isEqualTo(new Decision.Scheduled("c", 3, 2, DeviceRequirements.NONE));
        assertThat(questions.get("filter").at("/Pod/name").asString()).isEqualTo("p");
        assertThat(questions.get("filter").path("NodeNames")).hasSize(3);
        answers.put("filter", "{'NodeNames':[],'FailedNodes':{'b':'no licence','a':'no licence'},"
                + "'FailedAndUnresolvableNodes':{'c':'too old'}}");
        Decision.Unschedulable refusal = (Decision.Unschedulable) decide(extenders(true, false, PATIENCE));
        assertThat(refusal.diagnosis().message("")).isEqualTo("0/3 nodes are available: 1 too old, 2 no licence.");
        assertThat(refusal.diagnosis().preemptionCandidates()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void areToldNodesUnlessNamesAreEnough() throws IOException {
        answers.put("filter", "{'Nodes':{'items':[{'metadata':{'name':'b'}}]}}");
        assertThat(decide(extenders(false, false, PATIENCE)))
                .isEqualTo(new Decision.Scheduled("b", 3, 1, DeviceRequirements.NONE));
        assertThat(questions.get("filter").at("/Nodes/items")).hasSize(3);
    }

    @Test
    void failDecisionsUnlessTheyMayFail() throws IOException {
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/filter";
        assertThatThrownBy(() -> decide(extenders(true, false, PATIENCE))).isInstanceOf(ExtenderException.class)
                .hasMessage("failed filter with extender at URL " + url + ", code 503");
        answers.put("filter", "{'Error':'no database'}");
        assertThatThrownBy(() -> decide(extenders(true, false, PATIENCE))).hasMessage("no database");
        answers.put("filter", "{'NodeNames':['z']}");
        assertThatThrownBy(() -> decide(extenders(true, false, PATIENCE)))
                .hasMessageEndingWith("claims a filtered node \"z\" which is not found in the input node list");
        answers.put("filter", "never");
        assertThatThrownBy(() -> decide(extenders(true, false, Duration.ofMillis(50)))).hasMessageContaining(url);
        assertThat(decide(extenders(true, true, Duration.ofMillis(50)))).isInstanceOf(Decision.Scheduled.class);
    }

    @Test
    void areOnlyAskedAboutPodsWithTheirResources() throws IOException {
        HttpExtenders extenders = extenders(true, false, PATIENCE, "example.com/gpu");
        assertThat(decide(extenders)).isInstanceOf(Decision.Scheduled.class);
        assertThat(bind(extenders, pod)).isEqualTo("scheduler");
        assertThat(questions).isEmpty();
        answers.put("bind", "{}");
        assertThat(bind(extenders, pods().scalar("example.com/gpu", 1).waiting("q"))).isEqualTo("extender");
    }

    @Test
    void chooseVictims() throws IOException {
        Pod one = pods().on("a", "one");
        Pod two = pods().on("a", "two");
        answers.put("preempt", "{'NodeNameToMetaVictims':{'a':{'Pods':[{'UID':'uid-two'}],'NumPDBViolations':1}}}");
        Map<String, Extenders.Victims> candidates = new HashMap<>();
        candidates.put("a", new Extenders.Victims(List.of(one, two), 2));
        candidates.put("b", new Extenders.Victims(List.of(pods().on("b", "three")), 0));
        assertThat(extenders(true, false, PATIENCE).preempt(pod, candidates))
                .isEqualTo(Map.of("a", new Extenders.Victims(List.of(two), 1)));
        assertThat(questions.get("preempt").at("/NodeNameToMetaVictims/a/Pods/1/UID").asString()).isEqualTo("uid-two");
    }

    @Test
    void bindPods() throws IOException {
        answers.put("bind", "{}");
        assertThat(bind(extenders(true, false, PATIENCE), pod)).isEqualTo("extender");
        assertThat(questions.get("bind").path("Node").asString()).isEqualTo("a");
        answers.put("bind", "{'Error':'occupied'}");
        assertThatThrownBy(() -> bind(extenders(true, false, PATIENCE), pod))
                .isInstanceOf(CompletionException.class).hasRootCauseMessage("occupied");
        assertThat(bind(extenders(true, true, PATIENCE), pod)).isEqualTo("scheduler");
    }

    /** Who has bound the pod. */
    private static String bind(HttpExtenders extenders, Pod pod) {
        AtomicReference<String> binder = new AtomicReference<>("extender");
        extenders.bind(pod.on("a"), () -> CompletableFuture.runAsync(() -> binder.set("scheduler"))).join();
        return binder.get();
    }
}
