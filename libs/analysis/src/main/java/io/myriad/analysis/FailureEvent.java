package io.myriad.analysis;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.myriad.api.codec.ObjectView;
import io.myriad.control.client.ApiObject;

/**
 * An Event with a cause that the status of its object lacks.
 *
 * @param version its resource version, which orders events within a second
 */
public record FailureEvent(Workload about, String reason, String message, long version) {
    public static final String FAILED_ATTACH = "FailedAttachVolume";
    public static final String FAILED_MOUNT = "FailedMount";
    /** Why a controller cannot create a pod, and why a pod cannot attach or mount a volume. */
    public static final List<String> REASONS = List.of("FailedCreate", FAILED_ATTACH, FAILED_MOUNT);

    public static FailureEvent of(ApiObject object) {
        ObjectView event = Views.of(object);
        ObjectView about = event.at("involvedObject");
        return new FailureEvent(new Workload(about.at("kind").text(), object.namespace(), about.at("name").text()),
                event.at("reason").text(), event.at("message").text(),
                object.resourceVersion().matches("\\d{1,18}") ? Long.parseLong(object.resourceVersion()) : 0);
    }

    /** Returns the cluster with the causes of the latest events, for the pods and controllers that still wait. */
    public static ClusterSnapshot explain(ClusterSnapshot cluster, Collection<FailureEvent> events) {
        if (events.isEmpty()) {
            return cluster;
        }
        Map<Workload, FailureEvent> byObject = new HashMap<>();
        events.stream().sorted(Comparator.comparingLong(FailureEvent::version))
                .forEach(event -> byObject.put(event.about, event));
        Map<Workload, ControllerInfo> controllers = new HashMap<>(cluster.controllers());
        byObject.forEach((about, event) -> controllers.computeIfPresent(about,
                (id, one) -> one.missing() > 0 && one.failure().isEmpty()
                        ? one.with(one.missing(), event.message)
                        : one));
        return new ClusterSnapshot(cluster.pods().stream().map(pod -> {
            FailureEvent event = pod.phase() == PodInfo.Phase.PENDING && !pod.node().isEmpty()
                    ? byObject.get(new Workload("Pod", pod.key().namespace(), pod.key().name()))
                    : null;
            return event == null ? pod : pod.with(pod.phase(), event.reason + ": " + event.message);
        }).toList(), cluster.nodes(), controllers);
    }
}
