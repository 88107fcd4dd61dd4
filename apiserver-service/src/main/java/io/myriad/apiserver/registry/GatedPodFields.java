package io.myriad.apiserver.registry;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.version.Feature;

import static io.myriad.apiserver.kind.strategy.DisabledFields.CONTAINER_LISTS;

/** The gates that disable more of a pod spec than its marked fields. */
enum GatedPodFields {
    /** An image volume is dropped as a whole, with its mounts. */
    IMAGE_VOLUMES(Feature.IMAGE_VOLUME) {
        @Override
        boolean visit(ObjectNode spec, boolean remove) {
            List<JsonNode> names = spec.path("volumes").valueStream().filter(volume -> volume.has("image"))
                    .map(volume -> volume.path("name")).toList();
            if (remove) {
                removeIf(spec, "volumes", volume -> volume.has("image"));
                CONTAINER_LISTS.forEach(list -> spec.path(list)
                        .forEach(container -> removeIf(container, "volumeMounts",
                                mount -> names.contains(mount.path("name")))));
            }
            return !names.isEmpty();
        }
    },
    /** Only a sidecar keeps its restart policy. */
    RESTART_POLICIES(Feature.CONTAINER_RESTART_RULES) {
        @Override
        boolean visit(ObjectNode spec, boolean remove) {
            List<JsonNode> containers = CONTAINER_LISTS.stream().flatMap(list -> spec.path(list).valueStream()
                    .filter(container -> container.has("restartPolicy")
                            && !(list.equals("initContainers")
                                    && container.path("restartPolicy").stringValue("").equals("Always"))))
                    .toList();
            if (remove) {
                containers.forEach(container -> container.asObject().remove("restartPolicy"));
            }
            return !containers.isEmpty();
        }
    };

    private final Feature feature;

    GatedPodFields(Feature feature) {
        this.feature = feature;
    }

    /** Returns those of a gate. */
    static List<GatedPodFields> of(String gate) {
        return Stream.of(values()).filter(fields -> fields.feature.gate().equals(gate)).toList();
    }

    /** Returns whether a spec has these fields, and removes them if that is requested. */
    abstract boolean visit(ObjectNode spec, boolean remove);

    private static void removeIf(JsonNode object, String field, Predicate<JsonNode> removed) {
        if (object.path(field) instanceof ArrayNode list && list.removeIf(removed).isEmpty()) {
            object.asObject().remove(field);
        }
    }
}
