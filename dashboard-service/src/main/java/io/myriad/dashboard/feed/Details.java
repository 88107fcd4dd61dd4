package io.myriad.dashboard.feed;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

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
import io.myriad.dashboard.cluster.Cause;
import io.myriad.dashboard.cluster.ClusterWatch;
import io.myriad.dashboard.cluster.Diagnosis;
import io.myriad.dashboard.cluster.NodeState;
import io.myriad.dashboard.cluster.Overview;
import io.myriad.dashboard.cluster.PodState;
import io.myriad.dashboard.cluster.Rows;
import io.myriad.dashboard.cluster.Standing;
import io.myriad.dashboard.cluster.Usage;
import io.myriad.dashboard.cluster.Warning;
import io.myriad.dashboard.cluster.WorkloadRow;
import io.myriad.dashboard.cluster.WorkloadState;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Describes single objects. Methods may block, and throw the API client's exceptions. */
public final class Details {
    private static final int EVENTS_LISTED_MAX = 500;
    private static final int LOG_LINES_MAX = 500;
    private static final int LOG_BYTES_MAX = 512 << 10;
    private static final int DEPENDENTS_MAX = 10;

    /** The panel of a node; {@code outage} is whether a simulated outage is in progress. */
    public record NodeDetails(NodeState.Health health, List<Cause> causes, boolean simulated, boolean outage,
            Usage requested, Usage allocatable, Map<String, String> labels, List<String> taints, Rows<PodRow> pods) {}

    /**
     * The panel of a workload.
     *
     * @param row null if it is not listed, such as the custom resource of an operator
     * @param dependents its Jobs, or its ReplicaSets that have replicas; the newest first
     */
    public record WorkloadDetails(@Nullable WorkloadRow row, List<String> images, String schedule,
            List<WorkloadState.Condition> conditions, List<Dependent> dependents, Map<Standing, Long> standings,
            Rows<PodRow> pods) {}

    /** The panel of a pod; {@code message} is that of its status, or the scheduler's. */
    public record PodDetails(PodRow pod, Workload workload, @Nullable Cause cause, String message,
            Map<String, String> labels, List<Container> containers) {}

    /** The end of a container's log. */
    public record LogTail(String text) {}

    /** The Events about an object, newest first. */
    public record EventList(Rows<EventRow> events) {}

    record Dependent(Workload workload, List<String> images, long desired, long ready) {}

    record PodRow(String namespace, String name, String node, String status, PodState.Group group, Standing standing,
            long restarts) {}

    record EventRow(long time, String type, String reason, String message, long count) {}

    private final ApiClient client;
    private final ClusterWatch cluster;

    public Details(ApiClient client, ClusterWatch cluster) {
        this.client = client;
        this.cluster = cluster;
    }

    public NodeDetails node(String name) {
        Overview.NodeUsage node = cluster.overview().nodes().get(name);
        if (node == null) {
            throw new StatusException(Status.notFound("nodes", name));
        }
        NodeInfo info = node.state().info();
        List<String> taints = info.taints().stream().map(taint -> taint.key()
                + (taint.value().isEmpty() ? "" : "=" + taint.value()) + ":" + taint.effect().text()).toList();
        return new NodeDetails(node.state().health(), node.state().causes(), node.state().simulated(),
                node.state().outage(), node.requested(), node.allocatable(), new TreeMap<>(info.labels()), taints,
                rows(pods(pod -> pod.node().equals(name))));
    }

    public WorkloadDetails workload(Workload workload) {
        Overview overview = cluster.overview();
        List<Diagnosis> pods = pods(pod -> pod.key().namespace().equals(workload.namespace())
                && (pod.owner().equals(workload) || overview.ownerOf(pod.owner()).equals(workload)));
        Optional<WorkloadState> state = Optional.ofNullable(overview.states().get(workload));
        if (state.isEmpty() && pods.isEmpty()) {
            throw new StatusException(Status.notFound(workload.kind(), workload.name()));
        }
        List<Dependent> dependents = overview.states().values().stream()
                .filter(one -> one.owner().equals(workload) && !one.info().id().equals(workload)
                        && one.desired() + one.ready() > 0)
                .sorted(Comparator.comparingLong(WorkloadState::created).reversed()).limit(DEPENDENTS_MAX)
                .map(one -> new Dependent(one.info().id(), one.images(), one.desired(), one.ready())).toList();
        return new WorkloadDetails(
                overview.workloads().stream().filter(row -> row.workload().equals(workload)).findFirst().orElse(null),
                state.map(WorkloadState::images).orElse(List.of()), state.map(WorkloadState::schedule).orElse(""),
                state.map(WorkloadState::conditions).orElse(List.of()), dependents,
                pods.stream().collect(Collectors.groupingBy(Diagnosis::standing, TreeMap::new, Collectors.counting())),
                rows(pods));
    }

    /** Leaves out commands, variables and annotations, which may contain credentials. */
    public PodDetails pod(String namespace, String name) {
        ApiObject object = ApiObject.of(client.get(ApiPath.of(Resources.PODS).in(namespace).named(name)));
        PodState pod = PodState.of(object);
        Overview overview = cluster.overview();
        Diagnosis diagnosis = overview.diagnosis().apply(pod);
        return new PodDetails(row(diagnosis), overview.troubles().workload(pod.info()), diagnosis.cause(),
                object.tree().path("status").path("message").asString(pod.info().waiting()),
                new TreeMap<>(object.labels()), Container.allOf(Views.of(object)));
    }

    public LogTail log(String namespace, String name, String container) {
        ApiRequest request = ApiRequest
                .of("GET", ApiPath.of(Resources.PODS).in(namespace).named(name).sub("log").text())
                .withQuery(ApiRequest.query(Map.of("container", container, "tailLines", "" + LOG_LINES_MAX,
                        "limitBytes", "" + LOG_BYTES_MAX)));
        return new LogTail(new String(client.send(request).body(), UTF_8));
    }

    /** Events about Nodes are in the namespace {@code default}. */
    public EventList events(String namespace, String kind, String name) {
        Selection about = Selection
                .fields("involvedObject.kind=" + escape(kind) + ",involvedObject.name=" + escape(name));
        return new EventList(
                Rows.of(client.list(ApiPath.of(Resources.EVENTS).in(namespace), about, EVENTS_LISTED_MAX, "").items()
                        .reversed().stream()
                        .map(event -> event(Views.of(event)))
                        .sorted(Comparator.comparingLong(EventRow::time).reversed()).toList()));
    }

    private static String escape(String fieldValue) {
        return fieldValue.replaceAll("[\\\\,=]", "\\\\$0");
    }

    private List<Diagnosis> pods(Predicate<PodInfo> selected) {
        return cluster.pods().stream().filter(pod -> selected.test(pod.info())).map(cluster.overview().diagnosis())
                .toList();
    }

    private static Rows<PodRow> rows(List<Diagnosis> pods) {
        return Rows.first(pods.stream().map(Details::row),
                Comparator.comparing(PodRow::standing).thenComparing(PodRow::namespace).thenComparing(PodRow::name));
    }

    private static PodRow row(Diagnosis diagnosis) {
        PodState pod = diagnosis.pod();
        return new PodRow(pod.info().key().namespace(), pod.info().key().name(), pod.info().node(), pod.status(),
                pod.group(), diagnosis.standing(), pod.restarts());
    }

    private static EventRow event(ObjectView event) {
        return new EventRow(Warning.lastTime(event), event.at("type").text(), event.at("reason").text(),
                event.at("message").text(),
                Math.max(event.at("count").integer(), event.at("series").at("count").integer()));
    }
}
