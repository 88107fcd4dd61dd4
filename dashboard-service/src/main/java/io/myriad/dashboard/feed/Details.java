package io.myriad.dashboard.feed;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.analysis.Workload;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.dashboard.cluster.ClusterWatch;
import io.myriad.dashboard.cluster.Overview;
import io.myriad.dashboard.cluster.PodState;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Describes single objects. Methods may block, and throw the API client's exceptions. */
public final class Details {
    private static final int EVENTS_LISTED_MAX = 500;
    private static final int LOG_LINES_MAX = 500;
    private static final int LOG_BYTES_MAX = 512 << 10;

    private record PodRow(String namespace, String name, String node, String status, PodState.Group group,
            long restarts) {}

    private record Container(String name, String image, boolean init, boolean ready, long restarts, String state,
            String message) {}

    private record EventRow(long time, String type, String reason, String message, long count) {}

    private final ApiClient client;
    private final ClusterWatch cluster;

    public Details(ApiClient client, ClusterWatch cluster) {
        this.client = client;
        this.cluster = cluster;
    }

    public Map<String, Object> node(String name) {
        Overview.NodeUsage node = cluster.overview().nodes().get(name);
        if (node == null) {
            throw new StatusException(Status.notFound("nodes", name));
        }
        NodeInfo info = node.state().info();
        return Map.of("health", node.state().health(), "simulated", node.state().simulated(), "requested",
                node.requested(),
                "allocatable", node.allocatable(), "labels", new TreeMap<>(info.labels()),
                "taints",
                info.taints().stream()
                        .map(taint -> taint.key() + (taint.value().isEmpty() ? "" : "=" + taint.value()) + ":"
                                + taint.effect().text())
                        .toList(),
                "pods", pods(pod -> pod.node().equals(name)));
    }

    public Map<String, Object> workload(Workload workload) {
        ClusterSnapshot owners = cluster.overview().troubles();
        return Map.of("pods", pods(pod -> pod.key().namespace().equals(workload.namespace())
                && (pod.owner().equals(workload) || owners.workload(pod).equals(workload))));
    }

    /** Leaves out commands, variables and annotations, which may contain credentials. */
    public Map<String, Object> pod(String namespace, String name) {
        ApiObject object = ApiObject.of(client.get(ApiPath.of(Resources.PODS).in(namespace).named(name)));
        PodState pod = PodState.of(object);
        JsonNode spec = object.tree().path("spec");
        JsonNode status = object.tree().path("status");
        return Map.of("pod", row(pod), "workload", cluster.overview().troubles().workload(pod.info()),
                "message", status.path("message").asString(pod.info().waiting()), "labels",
                new TreeMap<>(object.labels()),
                "containers", Stream.concat(
                        spec.path("initContainers").valueStream()
                                .map(one -> container(one, status.path("initContainerStatuses"), true)),
                        spec.path("containers").valueStream()
                                .map(one -> container(one, status.path("containerStatuses"), false)))
                        .toList());
    }

    public Map<String, Object> log(String namespace, String name, String container) {
        ApiRequest request = ApiRequest
                .of("GET", ApiPath.of(Resources.PODS).in(namespace).named(name).sub("log").text())
                .withQuery(ApiRequest.query(Map.of("container", container, "tailLines", "" + LOG_LINES_MAX,
                        "limitBytes", "" + LOG_BYTES_MAX)));
        return Map.of("text", new String(client.send(request).body(), UTF_8));
    }

    /** Returns the Events about an object, newest first. Those about Nodes are in the namespace {@code default}. */
    public Map<String, Object> events(String namespace, String kind, String name) {
        Selection about = Selection
                .fields("involvedObject.kind=" + escape(kind) + ",involvedObject.name=" + escape(name));
        return Map.of("events",
                Rows.of(client.list(ApiPath.of(Resources.EVENTS).in(namespace), about, EVENTS_LISTED_MAX, "").items()
                        .reversed().stream()
                        .map(event -> event(Views.of(event)))
                        .sorted(Comparator.comparingLong(EventRow::time).reversed()).toList()));
    }

    private static String escape(String fieldValue) {
        return fieldValue.replaceAll("[\\\\,=]", "\\\\$0");
    }

    private Rows<PodRow> pods(Predicate<PodInfo> selected) {
        return Rows.of(cluster.pods().stream().filter(pod -> selected.test(pod.info()))
                .sorted(Comparator.comparing(PodState::isHealthy).thenComparing(pod -> pod.info().key()))
                .map(Details::row).toList());
    }

    private static PodRow row(PodState pod) {
        return new PodRow(pod.info().key().namespace(), pod.info().key().name(), pod.info().node(), pod.status(),
                pod.group(), pod.restarts());
    }

    private static Container container(JsonNode spec, JsonNode statuses, boolean init) {
        JsonNode status = statuses.valueStream().filter(one -> one.path("name").equals(spec.path("name"))).findFirst()
                .orElse(MissingNode.getInstance());
        Map.Entry<String, JsonNode> state = status.path("state").propertyStream().findFirst()
                .orElse(Map.entry("waiting", MissingNode.getInstance()));
        return new Container(spec.path("name").asString(""), spec.path("image").asString(""), init,
                status.path("ready").asBoolean(false),
                status.path("restartCount").asLong(0),
                state.getValue().path("reason").asString(StringUtils.capitalize(state.getKey())),
                state.getValue().path("message").asString(""));
    }

    private static EventRow event(ObjectView event) {
        long time = Stream
                .of(event.at("series").at("lastObservedTime"), event.at("lastTimestamp"), event.at("eventTime"),
                        event.at("metadata").at("creationTimestamp"))
                .map(ObjectView::time).filter(Objects::nonNull).mapToLong(Instant::toEpochMilli).findFirst().orElse(0);
        return new EventRow(time, event.at("type").text(), event.at("reason").text(), event.at("message").text(),
                Math.max(event.at("count").integer(), event.at("series").at("count").integer()));
    }
}
