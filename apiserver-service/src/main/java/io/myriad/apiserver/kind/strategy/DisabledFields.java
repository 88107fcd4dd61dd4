package io.myriad.apiserver.kind.strategy;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Drops the pod fields of disabled feature gates. */
public final class DisabledFields {
    /** The fields of a pod spec that hold containers. */
    public static final List<String> CONTAINER_LISTS = List.of("initContainers", "containers", "ephemeralContainers");
    /** The obsolete annotations for init containers. */
    private static final String[] CONTAINER_ANNOTATIONS = {"pod.beta.kubernetes.io/init-containers",
            "pod.alpha.kubernetes.io/init-containers", "pod.beta.kubernetes.io/init-container-statuses",
            "pod.alpha.kubernetes.io/init-container-statuses"};

    private DisabledFields() {}

    /** Removes fields from a value if it is an object. */
    public static void drop(JsonNode value, String... fields) {
        if (value instanceof ObjectNode object) {
            for (String field : fields) {
                object.remove(field);
            }
        }
    }

    /** Drops the disabled fields of a pod or pod template. */
    public static void dropFromPod(JsonNode pod) {
        drop(pod.path("metadata").path("annotations"), CONTAINER_ANNOTATIONS);
        JsonNode spec = pod.path("spec");
        drop(spec, "evictionResponders", "schedulingGroup");
        for (String list : CONTAINER_LISTS) {
            spec.path(list).forEach(DisabledFields::dropFromContainer);
        }
        spec.path("volumes").forEach(DisabledFields::dropFromVolume);
    }

    private static void dropFromContainer(JsonNode container) {
        for (String probe : new String[]{"livenessProbe", "readinessProbe", "startupProbe"}) {
            drop(container.path(probe).path("httpGet"), "protocol");
            drop(container.path(probe).path("grpc"), "mode");
        }
        JsonNode lifecycle = container.path("lifecycle");
        for (String hook : new String[]{"postStart", "preStop"}) {
            drop(lifecycle.path(hook).path("httpGet"), "protocol");
        }
        if (lifecycle.hasNonNull("stopSignal")) {
            drop(lifecycle, "stopSignal");
            if (lifecycle.isEmpty()) {
                drop(container, "lifecycle");
            }
        }
        container.path("volumeMounts").forEach(mount -> drop(mount, "bindMountOptions"));
    }

    private static void dropFromVolume(JsonNode volume) {
        drop(volume.path("emptyDir"), "mode");
        for (String source : new String[]{"secret", "configMap", "downwardAPI", "projected"}) {
            drop(volume.path(source), "defaultUser");
            volume.path(source).path("items").forEach(item -> drop(item, "user"));
        }
        for (JsonNode sources : volume.path("projected").path("sources")) {
            for (JsonNode source : sources) {
                drop(source, "user");
                source.path("items").forEach(item -> drop(item, "user"));
            }
        }
    }
}
