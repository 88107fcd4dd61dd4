package io.myriad.hollow.server;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.control.serving.ClientAuthorizer;
import io.myriad.control.serving.ComponentPages;
import io.myriad.control.serving.ServerExchange;
import io.myriad.hollow.stats.NodePages;

/** Serves the kubelet API for all nodes of this process. Thread-safe. */
final class KubeletApi {
    private static final String TEXT = "text/plain";
    /**
     * The header that names a request's target node. The API server sets it to the node for which it authorized the
     * request.
     */
    private static final String NODE_HEADER = "Myriad-Node";
    /** Path prefixes that are followed by a pod's namespace and name. */
    private static final Set<String> POD_PATHS = Set.of("containerLogs", "exec", "attach", "portForward", "podProxy");

    /** The health endpoints of this process, which real kubelets do not serve. */
    private static final Set<String> OPEN_PATHS = Set.of("livez", "readyz");

    private final ComponentPages pages;
    private final KubeletAuthorizer authorizer;
    private final PodReader pods;
    private final Predicate<String> nodes;
    private final ContainerLogs logs;
    private final LogFollowers followers;
    private final Sessions sessions;
    private final InstantSource clock;
    final NodePages nodePages;

    KubeletApi(ComponentPages pages, KubeletAuthorizer authorizer, PodReader pods, Predicate<String> nodes,
            ContainerLogs logs, LogFollowers followers, Sessions sessions, InstantSource clock) {
        this.pages = pages;
        this.authorizer = authorizer;
        this.pods = pods;
        this.nodes = nodes;
        this.logs = logs;
        this.followers = followers;
        this.sessions = sessions;
        this.clock = clock;
        this.nodePages = new NodePages(nodes, clock);
    }

    void serve(ServerExchange exchange) {
        try {
            route(exchange);
        } catch (RequestRejectedException e) {
            exchange.answer(e.code, e.text());
        }
    }

    private void route(ServerExchange exchange) {
        ComponentPages.Request request = exchange.asked();
        String[] path = exchange.path().substring(1).split("/", -1);
        ComponentPages.Page page = OPEN_PATHS.contains(path[0]) || isScrape(exchange) ? pages.find(request) : null;
        if (page == null || page.code() == 403) {
            KubeletAuthorizer.require(authorize(exchange, request, path), request);
            page = switch (path[0]) {
                case "metrics" -> request.method().equals("GET") && !isNodePage(exchange)
                        ? pages.metrics(request.path())
                        : null;
                case "healthz" -> pages.find(request);
                default -> null;
            };
        }
        if (page != null) {
            exchange.answer(page);
            return;
        }
        switch (path[0]) {
            case "containerLogs" -> logs(exchange, path);
            case "exec" -> sessions.exec(exchange, pod(exchange, path, 4), path[3]);
            case "attach" -> sessions.attach(exchange, pod(exchange, path, 4), path[3]);
            case "portForward" -> {
                ObjectNode pod = pod(exchange, path, 3);
                sessions.forward(exchange, pod, port -> page(pod, port));
            }
            case "podProxy" -> podProxy(exchange, path);
            case "pods", "runningpods", "stats", "metrics" -> node(exchange, String.join("/", path));
            default -> throw notFound();
        }
    }

    /**
     * Whether a request scrapes the metrics of this process, which the same permission allows as on other components.
     */
    private static boolean isScrape(ServerExchange exchange) {
        return exchange.path().startsWith("/metrics") && target(exchange).isEmpty();
    }

    /** Whether a request asks for the {@code /metrics} of one node instead of those of this process. */
    private static boolean isNodePage(ServerExchange exchange) {
        return exchange.path().equals("/metrics") && !target(exchange).isEmpty();
    }

    /**
     * Returns the node that a request is for, or empty. The parameter {@code node} is for scrapers, which cannot set a
     * header for each target. The API server always sets the header, which takes precedence.
     */
    private static String target(ServerExchange exchange) {
        String node = exchange.header(NODE_HEADER);
        return node.isEmpty() && (exchange.path().startsWith("/metrics") || exchange.path().startsWith("/stats/"))
                ? exchange.query().getOrDefault("node", List.of("")).getFirst()
                : node;
    }

    private static RequestRejectedException notFound() {
        return new RequestRejectedException(404, "404 page not found\n");
    }

    /**
     * Authorizes a request. Without the node header, it needs access to all nodes or to the node of the pod in its
     * path.
     */
    private ClientAuthorizer.Decision authorize(ServerExchange exchange, ComponentPages.Request request,
            String... path) {
        String node = target(exchange);
        ClientAuthorizer.Decision decision = authorizer.decide(request, node);
        if (decision != ClientAuthorizer.Decision.NO || !node.isEmpty() || !POD_PATHS.contains(path[0])
                || path.length < 3) {
            return decision;
        }
        ObjectNode pod = pods.pod(path[1], path[2]);
        return pod == null ? decision : authorizer.decide(request, nodeOf(pod));
    }

    private static String nodeOf(ObjectNode pod) {
        return pod.path("spec").path("nodeName").asString("");
    }

    /** Returns the pod named in a path, which must have the given number of segments. */
    private ObjectNode pod(ServerExchange exchange, String[] path, int parts) {
        if (path.length != parts) {
            throw notFound();
        }
        return pod(exchange, path[1], path[2]);
    }

    /** Returns a pod only if it is on the requested node, since a kubelet knows only its own pods. */
    private ObjectNode pod(ServerExchange exchange, String namespace, String name) {
        ObjectNode pod = pods.pod(namespace, name);
        String node = exchange.header(NODE_HEADER);
        if (pod == null || !nodes.test(nodeOf(pod)) || !node.isEmpty() && !node.equals(nodeOf(pod))) {
            throw new RequestRejectedException(404, "pod \"" + name + "\" does not exist");
        }
        return pod;
    }

    // ---- logs

    private void logs(ServerExchange exchange, String... path) {
        Instant now = clock.instant();
        LogOptions options = LogOptions.parse(exchange.query(), now);
        ObjectNode pod = pod(exchange, path, 4);
        ContainerRun run = ContainerRun.find(pod, path[3], options.previous());
        LogCursor cursor = new LogCursor(logs.of(exchange::await, pod, path[3], run), options, now);
        if (options.follow() && run.finished() == null) {
            followers.admit(exchange, path[1], cursor.log());
            followers.add(path[1], path[2], path[3], new HttpLogReader(exchange.stream(TEXT)), cursor);
            return;
        }
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        for (byte[] lines = cursor.read(now); lines.length > 0; lines = cursor.read(now)) {
            whole.writeBytes(lines);
        }
        exchange.answer(200, TEXT, whole.toByteArray());
    }

    // ---- nodes

    /** Serves a node-level endpoint. The path does not name the node. */
    private void node(ServerExchange exchange, String path) {
        String node = target(exchange);
        if (!nodes.test(node)) {
            throw new RequestRejectedException(node.isEmpty() ? 400 : 404, node.isEmpty()
                    ? "this server has many nodes: name one in the header " + NODE_HEADER
                    : "node \"" + node + "\" not found");
        }
        switch (path) {
            case "pods", "runningpods/" -> {
                ObjectNode list = JsonNodes.FACTORY.objectNode().put("kind", "PodList").put("apiVersion", "v1");
                list.putObject("metadata");
                list.putArray("items").addAll(pods.pods(node));
                json(exchange, list);
            }
            default -> {
                ObjectNode object = pods.node(node);
                ComponentPages.Page page = object == null ? null : nodePages.page(path, object, () -> pods.pods(node));
                if (page == null) {
                    throw notFound();
                }
                exchange.answer(page);
            }
        }
    }

    private static void json(ServerExchange exchange, ObjectNode answer) {
        exchange.answer(200, "application/json", answer.toString().getBytes(StandardCharsets.UTF_8));
    }

    // ---- HTTP to pods

    private static PodPage page(ObjectNode pod, String port) {
        return new PodPage(pod.path("metadata").path("namespace").asString(""),
                pod.path("metadata").path("name").asString(""), nodeOf(pod), port);
    }

    /**
     * Serves {@code /podProxy/NAMESPACE/POD/PORT/...}, to which the API server forwards {@code pods/proxy} and
     * {@code services/proxy} requests.
     */
    private void podProxy(ServerExchange exchange, String... path) {
        String[] encoded = exchange.target().split("/", 6);
        if (path.length < 5 || encoded.length < 6) {
            throw notFound();
        }
        String target = "/" + encoded[5];
        exchange.answer(200, page(pod(exchange, path[1], path[2]), path[3]).text(exchange.method(), target));
    }
}
