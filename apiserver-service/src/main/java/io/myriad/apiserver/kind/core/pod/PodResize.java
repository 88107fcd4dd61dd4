package io.myriad.apiserver.kind.core.pod;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.TreeComparison;

/**
 * The {@code resize} subresource: applies changes to the CPU and memory of containers and of the pod to the old spec,
 * so that nothing else can change.
 */
public final class PodResize {
    private static final List<String> CONTAINER_LISTS = List.of("containers", "initContainers");
    private static final List<String> AMOUNTS = List.of("requests", "limits");
    private static final String ONLY = "only cpu and memory resources are mutable";

    private PodResize() {}

    /** Prepares the resized pod for storage. */
    public static void prepare(ObjectNode pod, ObjectNode old, Features features) {
        keepOthers(pod, old, features);
        if (features.isEnabled(Feature.POD_LEVEL_RESOURCES_FIX_DEFAULTING)) {
            PodLevelResources.complete(pod.path("spec"));
        }
    }

    /** Restores everything except the resizable fields from the old pod. */
    static void keepOthers(ObjectNode pod, ObjectNode old, Features features) {
        JsonNode sent = pod.path("spec");
        ObjectNode spec = (ObjectNode) old.path("spec").deepCopy();
        for (String list : CONTAINER_LISTS) {
            if (sent.has(list) || spec.has(list)) {
                spec.set(list, resized(sent.path(list), spec.path(list)));
            }
        }
        // Older clients drop pod-level resources, which they do not know.
        if (features.isEnabled(Feature.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING)
                && (sent.hasNonNull("resources") || !features.isEnabled(Feature.POD_LEVEL_RESOURCES_FIX_DEFAULTING))) {
            Defaults.keep(spec, sent, "resources");
        }
        pod.set("spec", spec);
        Defaults.keep(pod, old, "status");
        Defaults.keepMetadata(pod, old);
    }

    private static ArrayNode resized(JsonNode sent, JsonNode old) {
        ArrayNode containers = JsonNodes.FACTORY.arrayNode();
        if (!names(sent).equals(names(old))) {
            // The containers differ in name or order: keep them as sent, so that validation rejects them.
            sent.forEach(containers::add);
            return containers;
        }
        for (int i = 0; i < old.size(); i++) {
            ObjectNode container = (ObjectNode) old.get(i);
            Defaults.keep(container, sent.get(i), "resources");
            Defaults.keep(container, sent.get(i), "resizePolicy");
            containers.add(container);
        }
        return containers;
    }

    private static List<String> names(JsonNode containers) {
        return containers.valueStream().map(container -> container.path("name").stringValue("")).toList();
    }

    /** Validates a pod after {@link #prepare}. */
    public static List<FieldError> validate(ObjectNode pod, ObjectNode old, Features features) {
        if (old.path("metadata").path("annotations").has("kubernetes.io/config.mirror")) {
            return List.of(FieldError.forbidden("", "static pods cannot be resized"));
        }
        if (old.path("spec").path("os").path("name").stringValue("").equals("windows")) {
            return List.of(FieldError.forbidden("", "windows pods cannot be resized"));
        }
        if (!features.isEnabled(Feature.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING)
                && hasAmounts(old.path("spec"))) {
            return List.of(FieldError.forbidden("", "pods with pod-level resources cannot be resized"));
        }
        List<FieldError> errors = new ArrayList<>();
        Check spec = Check.ofUpdate(pod, old, errors, features).at("spec");
        JsonNode before = old.path("spec");
        PodSpecValidation.validate(spec, false);
        String quality = old.path("status").path("qosClass").stringValue(QualityOfService.of(before, features));
        if (!quality.equals(QualityOfService.of(spec.value(), features))) {
            errors.add(FieldError.invalid("spec", quality, "Pod QOS Class may not change as a result of resizing"));
        }
        if (runsWithoutResizing(old.path("status"))) {
            spec.fresh().forbidden("Pod running on node without support for resize");
        }
        int others = errors.size();
        for (String list : CONTAINER_LISTS) {
            sameContainers(spec.at(list), before.path(list), list);
        }
        if (errors.size() > others) {
            return errors;
        }
        boolean ofPod = hasAmounts(spec.value()) || hasAmounts(before);
        if (ofPod) {
            nothingRemoved(spec.at("resources"), before.path("resources"), "pod-level resource");
            if (!sameButAmounts(spec.value(), before)) {
                spec.fresh().forbidden(ONLY + " at pod-level");
            }
        }
        for (String list : CONTAINER_LISTS) {
            for (int i = 0; i < spec.at(list).size(); i++) {
                container(spec, spec.at(list).item(i), before.path(list).path(i), list);
            }
        }
        if (errors.isEmpty() && !ofPod && spec.at("resources").present() != before.hasNonNull("resources")) {
            spec.forbidden(ONLY);
        }
        return errors;
    }

    /** Whether the pod has pod-level requests or limits. */
    private static boolean hasAmounts(JsonNode spec) {
        return AMOUNTS.stream().anyMatch(amounts -> !spec.path("resources").path(amounts).isEmpty());
    }

    /** Whether the kubelet lacks resize support, which shows in the first running container reporting no resources. */
    private static boolean runsWithoutResizing(JsonNode status) {
        return status.path("containerStatuses").valueStream().filter(one -> one.path("state").has("running"))
                .findFirst().filter(one -> !one.path("resources").isObject()).isPresent();
    }

    private static void sameContainers(Check containers, JsonNode before, String list) {
        if (containers.size() != before.size()) {
            containers.forbidden(list + " may not be added or removed on resize");
            return;
        }
        for (int i = 0; i < before.size(); i++) {
            if (!before.path(i).path("name").equals(containers.item(i).value().path("name"))) {
                containers.item(i).at("name").forbidden(list + " may not be renamed or reordered on resize");
            }
        }
    }

    private static void container(Check spec, Check container, JsonNode before, String list) {
        boolean regular = list.equals("containers");
        boolean runsOnce = !regular && !before.path("restartPolicy").stringValue("").equals("Always");
        if (runsOnce && !spec.has(Feature.IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS)) {
            if (!TreeComparison.same(container.value(), before)) {
                spec.fresh().forbidden("resources for non-sidecar init containers are immutable");
            }
            return;
        }
        nothingRemoved(container.at("resources"), before.path("resources"), "resource");
        boolean same = sameButAmounts(compared(container, before), before)
                && TreeComparison.same(container.at("resizePolicy").value(), before.path("resizePolicy"));
        if (!same && regular) {
            spec.fresh().forbidden(ONLY);
        } else if (!same) {
            container.forbidden("only cpu and memory resources for init or sidecar containers are mutable");
        }
        if (runsOnce && !TreeComparison.same(container.value(), before)) {
            container.at("resizePolicy").items(policy -> {
                if (policy.at("restartPolicy").is("RestartContainer")) {
                    container.fresh().forbidden(
                            "non-sidecar init containers with a resize policy of RestartContainer cannot be resized");
                }
            });
        }
    }

    /** Returns a resized container without the parts of its resources that older versions lose in the comparison. */
    private static JsonNode compared(Check container, JsonNode before) {
        JsonNode copy = container.value().deepCopy();
        if (copy.path("resources") instanceof ObjectNode resources) {
            if (!container.has(Feature.RESIZE_WITH_CLAIMS)) {
                resources.remove("claims");
            }
            if (!container.has(Feature.RESIZE_OF_ABSENT_RESOURCES)) {
                AMOUNTS.stream().filter(amounts -> !before.path("resources").has(amounts)).forEach(resources::remove);
            }
        }
        return copy;
    }

    private static void nothingRemoved(Check resources, JsonNode before, String what) {
        for (String amounts : AMOUNTS) {
            JsonNode now = resources.at(amounts).value();
            if (before.path(amounts).propertyNames().stream().anyMatch(name -> !now.has(name))) {
                resources.at(amounts).forbidden(what + " " + amounts + " cannot be removed");
            }
        }
    }

    /** Whether the {@code resources} of two containers or pod specs differ only in CPU and memory. */
    private static boolean sameButAmounts(JsonNode now, JsonNode before) {
        return TreeComparison.same(withoutAmounts(now.path("resources")), withoutAmounts(before.path("resources")));
    }

    private static JsonNode withoutAmounts(JsonNode resources) {
        JsonNode copy = resources.deepCopy();
        for (String amounts : AMOUNTS) {
            if (copy.path(amounts) instanceof ObjectNode list) {
                list.remove(List.of("cpu", "memory"));
            }
        }
        return copy;
    }
}
