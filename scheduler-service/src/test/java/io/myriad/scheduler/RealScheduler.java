package io.myriad.scheduler;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.version.Features;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.testing.Await;
import io.myriad.testing.Peers;

/**
 * The real kube-scheduler on a cluster that never changes. It talks to an API server that tells it the objects and forgets
 * what it writes, and to an extender that hears which nodes are feasible and whom it would displace, and refuses to bind.
 * Scores are read from its log.
 */
public final class RealScheduler implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Pattern SCORE = Pattern
            .compile("\"(Plugin scored node|Calculated node's final score) for pod\" pod=\"([^\"]+)\""
                    + "(?: plugin=\"([^\"]+)\")? node=\"([^\"]+)\" score=(-?\\d+)");
    private static final String FINAL = "total";
    /** The version is selected with {@code -Drelease=1.35.12}, after {@code build.sh kube-scheduler@1.35.12}. */
    public static final Features FEATURES = Features.of(KubernetesVersion
            .parse(System.getProperty("release", KubernetesVersion.LATEST.toString()), "-Drelease"));
    private static final String PROGRAM = "kube-scheduler"
            + (FEATURES.equals(Features.LATEST) ? "" : "@" + FEATURES.version().gitVersion().substring(1));

    /** What it makes of a pod. */
    public static final class Verdict {
        /** The nodes that can take the pod. */
        public final Set<String> feasible = new TreeSet<>();
        /** The nodes' scores by plugin; empty when there is no choice. */
        public final Map<String, Map<String, Long>> scores = new TreeMap<>();
        /** The names of the pods that would have to go, by node. */
        public final Map<String, Set<String>> victims = new TreeMap<>();
        /** Where it makes room, or empty. */
        public String nominated = "";
        /** Why the pod has no node. */
        public String message = "";
        /** The devices that the pod's ResourceClaims get, by claim. */
        public final Map<String, JsonNode> allocations = new TreeMap<>();
        private boolean over;

        public long score(String node) {
            return scores.getOrDefault(node, Map.of()).getOrDefault(FINAL, 0L);
        }
    }

    private final Map<String, List<ObjectNode>> objects;
    private final HttpServer server;
    private final BlockingQueue<ObjectNode> podEvents = new LinkedBlockingQueue<>();
    private final BlockingQueue<ObjectNode> claimEvents = new LinkedBlockingQueue<>();
    private final Map<String, Verdict> verdicts = new ConcurrentHashMap<>();
    private final Process process;
    private final Thread log;
    private int version = 1_000;

    /**
     * @param objects by the path of their list
     * @param profiles what a configuration file says about profiles, or empty
     */
    public RealScheduler(Path directory, Map<String, List<ObjectNode>> objects, String profiles) throws IOException {
        this.objects = objects;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::api);
        server.createContext("/extender/", this::extender);
        server.start();
        String address = "http://127.0.0.1:" + server.getAddress().getPort();
        Path kubeconfig = directory.resolve("kubeconfig");
        Files.writeString(kubeconfig, """
                {apiVersion: v1, kind: Config, current-context: a, clusters: [{name: a, cluster: {server: "%s"}}],
                 contexts: [{name: a, context: {cluster: a, user: a}}], users: [{name: a, user: {}}]}
                """.formatted(address));
        Path configuration = directory.resolve("scheduler.yaml");
        Files.writeString(configuration, """
                apiVersion: kubescheduler.config.k8s.io/v1
                kind: KubeSchedulerConfiguration
                leaderElection: {leaderElect: false}
                clientConnection: {kubeconfig: "%s", contentType: application/json, qps: 10000, burst: 10000}
                podInitialBackoffSeconds: 600
                podMaxBackoffSeconds: 600
                extenders:
                - urlPrefix: "%s/extender"
                  filterVerb: filter
                  preemptVerb: preempt
                  bindVerb: bind
                  nodeCacheCapable: true
                %s""".formatted(kubeconfig, address, profiles));
        ProcessBuilder command = new ProcessBuilder(Peers.program(PROGRAM).toString(), "--config",
                configuration.toString(), "--secure-port=0", "--vmodule=schedule_one=10",
                "--feature-gates=WatchListClient=false");
        command.environment().put("GOMEMLIMIT", "300MiB");
        this.process = command.redirectErrorStream(true).start();
        this.log = Thread.ofVirtual().start(() -> read(directory.resolve("kube-scheduler.log")));
    }

    /** Has it schedule a pod, which is gone afterwards. */
    public Verdict schedule(ObjectNode pod) {
        String key = pod.at("/metadata/namespace").asString() + "/" + pod.at("/metadata/name").asString();
        Verdict verdict = new Verdict();
        verdict.nominated = pod.at("/status/nominatedNodeName").asString("");
        verdicts.put(key, verdict);
        podEvents.add(event("ADDED", pod));
        Await.until("a verdict on " + key, LIMIT, () -> {
            assertAlive();
            synchronized (verdict) {
                return verdict.over && (verdict.feasible.size() < 2
                        || verdict.scores.values().stream().filter(scores -> scores.containsKey(FINAL))
                                .count() == verdict.feasible.size());
            }
        });
        podEvents.add(event("DELETED", pod));
        verdicts.remove(key);
        return verdict;
    }

    private void assertAlive() {
        if (!process.isAlive()) {
            throw new AssertionError("kube-scheduler has ended with " + process.exitValue());
        }
    }

    private ObjectNode event(String type, ObjectNode object) {
        ((ObjectNode) object.path("metadata")).put("resourceVersion", Integer.toString(++version));
        ObjectNode event = JsonMapper.shared().createObjectNode().put("type", type);
        event.set("object", object.deepCopy());
        return event;
    }

    // ---- its API server

    private void api(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (query.contains("watch=true") || query.contains("watch=1")) {
            watch(exchange, path);
        } else if (exchange.getRequestMethod().equals("GET")) {
            ObjectNode list = JsonMapper.shared().createObjectNode();
            list.putObject("metadata").put("resourceVersion", "1000");
            list.putArray("items").addAll(objects.getOrDefault(path, List.of()));
            answer(exchange, 200, list);
        } else if (exchange.getRequestMethod().equals("PATCH") && path.endsWith("/status")) {
            String[] parts = path.split("/");
            explained(parts[4] + "/" + parts[6], JsonMapper.shared().readTree(body));
            answer(exchange, 200, JsonMapper.shared().createObjectNode());
        } else if (path.endsWith("/resourceclaims")) {
            ObjectNode claim = (ObjectNode) JsonMapper.shared().readTree(body);
            String name = "made-" + ++version;
            claim.withObject("/metadata").put("name", name).put("uid", name);
            claimEvents.add(event("ADDED", claim));
            answer(exchange, 201, claim);
        } else if (path.contains("/resourceclaims/") && exchange.getRequestMethod().equals("DELETE")) {
            String name = path.substring(path.lastIndexOf('/') + 1);
            ObjectNode claim = JsonMapper.shared().createObjectNode().put("apiVersion", "resource.k8s.io/v1")
                    .put("kind", "ResourceClaim");
            claim.putObject("metadata").put("namespace", "default").put("name", name).put("uid", name);
            claimEvents.add(event("DELETED", claim));
            answer(exchange, 200, claim);
        } else if (path.contains("/resourceclaims/")) {
            claimWritten(exchange, (ObjectNode) JsonMapper.shared().readTree(body));
        } else if (path.contains("/persistentvolume")) {
            // The controllers that would bind the volumes are not there: the attempt ends here.
            answer(exchange, 500, status("volumes stay as they are"));
        } else {
            answer(exchange, 200, JsonMapper.shared().createObjectNode());
        }
    }

    private void watch(HttpExchange exchange, String path) throws IOException {
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream stream = exchange.getResponseBody()) {
            stream.flush();
            BlockingQueue<ObjectNode> events = path.equals("/api/v1/pods")
                    ? podEvents
                    : path.endsWith("/resourceclaims") ? claimEvents : new LinkedBlockingQueue<>();
            while (true) {
                stream.write(events.take().toString().getBytes(StandardCharsets.UTF_8));
                stream.write('\n');
                stream.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Takes everything but devices: without them, the attempt ends here. */
    private void claimWritten(HttpExchange exchange, ObjectNode claim) throws IOException {
        String pod = claim.at("/status/reservedFor/0/name").asString("");
        JsonNode allocation = claim.at("/status/allocation");
        Verdict verdict = verdicts.get("default/" + pod);
        if (verdict == null || allocation.isMissingNode()) {
            answer(exchange, 200, claim);
            return;
        }
        synchronized (verdict) {
            verdict.allocations.put(claim.at("/metadata/name").asString(), allocation);
        }
        answer(exchange, 500, status("claims stay as they are"));
    }

    private void explained(String pod, JsonNode patch) {
        Verdict verdict = verdicts.get(pod);
        for (JsonNode condition : patch.at("/status/conditions")) {
            if (verdict != null && condition.path("type").asString().equals("PodScheduled")) {
                synchronized (verdict) {
                    verdict.message = condition.path("message").asString("");
                    if (patch.path("status").has("nominatedNodeName")) { // it says what has changed
                        verdict.nominated = patch.at("/status/nominatedNodeName").asString("");
                    }
                    verdict.over = true;
                }
            }
        }
    }

    private static ObjectNode status(String message) {
        return JsonMapper.shared().createObjectNode().put("kind", "Status").put("apiVersion", "v1")
                .put("status", "Failure").put("message", message).put("code", 500);
    }

    private static void answer(HttpExchange exchange, int code, JsonNode answer) throws IOException {
        byte[] bytes = answer.toString().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(code, bytes.length);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write(bytes);
        }
    }

    // ---- its extender

    private void extender(HttpExchange exchange) throws IOException {
        JsonNode request = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
        JsonNode metadata = request.at("/Pod/metadata");
        Verdict verdict = verdicts.getOrDefault(
                metadata.path("namespace").asString("") + "/" + metadata.path("name").asString(""), new Verdict());
        ObjectNode answer = JsonMapper.shared().createObjectNode();
        synchronized (verdict) {
            switch (exchange.getRequestURI().getPath()) {
                case "/extender/filter" -> {
                    request.path("NodeNames").forEach(name -> verdict.feasible.add(name.asString()));
                    answer.set("NodeNames", request.path("NodeNames"));
                }
                case "/extender/preempt" -> {
                    request.path("NodeNameToMetaVictims").forEachEntry((node, victims) -> {
                        Set<String> uids = new TreeSet<>();
                        victims.path("Pods").forEach(pod -> uids.add(pod.path("UID").asString()));
                        verdict.victims.put(node, uids);
                    });
                    answer.set("NodeNameToMetaVictims", request.path("NodeNameToMetaVictims"));
                }
                default -> answer.put("Error", "the cluster stays as it is");
            }
        }
        answer(exchange, 200, answer);
    }

    // ---- its log

    private void read(Path copy) {
        try (BufferedReader lines = process.inputReader(); var file = Files.newBufferedWriter(copy)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher score = SCORE.matcher(line);
                Verdict verdict = score.find() ? verdicts.get(score.group(2)) : null;
                if (verdict != null) {
                    synchronized (verdict) {
                        verdict.scores.computeIfAbsent(score.group(4), node -> new HashMap<>()).put(
                                score.group(3) == null ? FINAL : score.group(3), Long.parseLong(score.group(5)));
                    }
                } else {
                    file.write(line);
                    file.newLine();
                    file.flush();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws InterruptedException {
        process.toHandle().destroy(); // unlike Process.destroy(), this leaves the log open
        if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
        log.join();
        server.stop(0);
    }
}
