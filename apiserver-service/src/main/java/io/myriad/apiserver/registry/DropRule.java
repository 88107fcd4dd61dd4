package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.autoscaling.AutoscalerAnnotations;

import static io.myriad.apiserver.kind.autoscaling.AutoscalerAnnotations.BEHAVIOR;
import static io.myriad.apiserver.kind.core.pod.PodSpecDefaults.CONTAINER_LISTS;

/**
 * What a disabled feature removes from the objects of one type. There is a rule for each field that the schema tables
 * mark with a gate. The few others are for features that remove more than a field, or only some of its values.
 *
 * @param group the rules of a group are all suspended if the stored object uses one of them; usually the gate's name
 * @param isSet whether the new object has something to drop
 * @param inUse whether the stored object uses the feature
 * @param drop removes it from the new object
 */
record DropRule(String group, Predicate<ObjectNode> isSet, Predicate<ObjectNode> inUse, Consumer<ObjectNode> drop) {
    private static final String CORE = "io.k8s.api.core.v1.";
    /** The gates for which upstream decides field by field whether the stored object uses them. */
    private static final Set<String> BY_FIELD = Set.of("CoordinatedLeaderElection", "DynamicKubeletConfig");
    private static final List<String> OBSOLETE_ANNOTATIONS = List.of("pod.beta.kubernetes.io/init-containers",
            "pod.alpha.kubernetes.io/init-containers", "pod.beta.kubernetes.io/init-container-statuses",
            "pod.alpha.kubernetes.io/init-container-statuses");

    private static final DropRule INIT_CONTAINER_ANNOTATIONS = new DropRule("InitContainerAnnotations",
            DropRule::hasObsoleteAnnotation, _ -> false,
            pod -> pod.path("metadata").path("annotations").asObject().remove(OBSOLETE_ANNOTATIONS));
    private static final DropRule IMAGE_VOLUMES = new DropRule(Feature.IMAGE_VOLUME.gate(),
            spec -> !imageVolumes(spec).isEmpty(), DropRule::dropImageVolumes);
    private static final DropRule RESTART_POLICIES = new DropRule(Feature.CONTAINER_RESTART_RULES.gate(),
            spec -> !withRestartPolicy(spec).isEmpty(),
            spec -> withRestartPolicy(spec).forEach(container -> container.asObject().remove("restartPolicy")));
    /** A lifecycle that has only a stop signal is dropped as a whole. */
    private static final DropRule STOP_SIGNAL = new DropRule("ContainerStopSignals",
            container -> container.path("lifecycle").has("stopSignal") && container.path("lifecycle").size() == 1,
            container -> container.remove("lifecycle"));
    private static final DropRule CROSS_NAMESPACE_SOURCE = new DropRule("CrossNamespaceVolumeDataSource",
            claim -> !claim.path("spec").path("dataSourceRef").path("namespace").stringValue("").isEmpty(),
            claim -> claim.path("spec").hasNonNull("dataSourceRef"),
            claim -> claim.path("spec").asObject().remove("dataSourceRef"));
    /** In {@code autoscaling/v1}, the tolerances are part of an annotation. */
    private static final DropRule TOLERANCES = new DropRule("HPAConfigurableTolerance",
            autoscaler -> AutoscalerAnnotations.read(autoscaler, BEHAVIOR).findValue("tolerance") != null,
            DropRule::dropTolerances);

    private DropRule(String group, Predicate<ObjectNode> isSet, Consumer<ObjectNode> drop) {
        this(group, isSet, isSet, drop);
    }

    /** Returns the rules for a type itself, without those for the types of its fields. */
    static List<DropRule> of(ObjectType type, Features features) {
        List<DropRule> rules = new ArrayList<>(switch (type.name()) {
            case CORE + "Pod", CORE + "PodTemplateSpec" -> List.of(INIT_CONTAINER_ANNOTATIONS);
            case CORE + "PodSpec" -> List.of(IMAGE_VOLUMES, RESTART_POLICIES);
            case CORE + "Container", CORE + "EphemeralContainer" -> List.of(STOP_SIGNAL);
            case CORE + "PersistentVolumeClaim" -> List.of(CROSS_NAMESPACE_SOURCE);
            case "io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler" -> List.of(TOLERANCES);
            default -> List.<DropRule>of();
        });
        rules.removeIf(rule -> !features.lacks(rule.group));
        for (Field field : type.fields()) {
            if (!field.gate().isEmpty() && features.lacks(field.gate())) {
                rules.add(of(field.name(), field.gate(), features));
            }
        }
        return rules;
    }

    private static DropRule of(String field, String gate, Features features) {
        Predicate<ObjectNode> isSet = object -> object.has(field);
        boolean retained = !gate.equals("ResourceHealthStatus") || features.isEnabled(Feature.RETAINED_RESOURCE_HEALTH);
        return new DropRule(BY_FIELD.contains(gate) ? field : gate, isSet, retained ? isSet : _ -> false,
                object -> object.remove(field));
    }

    private static boolean hasObsoleteAnnotation(ObjectNode pod) {
        JsonNode annotations = pod.path("metadata").path("annotations");
        for (int i = 0; i < OBSOLETE_ANNOTATIONS.size(); i++) {
            if (annotations.has(OBSOLETE_ANNOTATIONS.get(i))) {
                return true;
            }
        }
        return false;
    }

    private static void dropTolerances(ObjectNode autoscaler) {
        JsonNode behavior = AutoscalerAnnotations.read(autoscaler, BEHAVIOR);
        behavior.forEach(rules -> rules.asObject().remove("tolerance"));
        autoscaler.path("metadata").path("annotations").asObject().put(BEHAVIOR, behavior.toString());
    }

    private static List<JsonNode> imageVolumes(ObjectNode spec) {
        return spec.path("volumes").valueStream().filter(volume -> volume.has("image"))
                .map(volume -> volume.path("name")).toList();
    }

    /** Drops image volumes as a whole, with their mounts. */
    private static void dropImageVolumes(ObjectNode spec) {
        List<JsonNode> names = imageVolumes(spec);
        removeIf(spec, "volumes", volume -> volume.has("image"));
        CONTAINER_LISTS.forEach(list -> spec.path(list)
                .forEach(container -> removeIf(container, "volumeMounts",
                        mount -> names.contains(mount.path("name")))));
    }

    private static void removeIf(JsonNode object, String field, Predicate<JsonNode> removed) {
        if (object.path(field) instanceof ArrayNode list && list.removeIf(removed).isEmpty()) {
            object.asObject().remove(field);
        }
    }

    /** Returns the containers that have a restart policy, other than sidecars. */
    private static List<JsonNode> withRestartPolicy(ObjectNode spec) {
        return CONTAINER_LISTS.stream().flatMap(list -> spec.path(list).valueStream()
                .filter(container -> container.has("restartPolicy") && !(list.equals("initContainers")
                        && container.path("restartPolicy").stringValue("").equals("Always"))))
                .toList();
    }
}
