package io.myriad.hollow.command;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Names;
import io.myriad.hollow.command.ContainerOutcome.Handler;
import io.myriad.hollow.preflight.ContainerChecks;
import io.myriad.hollow.preflight.Image;

/** Selects the parts of a pod's spec that determine what its commands do. */
public final class PodInputs {
    /** The lists of containers in a pod's spec, in the order in which they start. */
    static final List<String> CONTAINER_LISTS = List.of("initContainers", "containers", "ephemeralContainers");

    private static final List<String> POD_FIELDS = List.of("restartPolicy", "shareProcessNamespace", "hostPID",
            "securityContext", "os", "nodeSelector");
    private static final List<String> CONTAINER_FIELDS = List.of("name", "image", "command", "args", "workingDir",
            "env",
            "envFrom", "stdin", "tty", "restartPolicy", "restartPolicyRules", "securityContext",
            "terminationMessagePath",
            "terminationMessagePolicy", "startupProbe", "livenessProbe", "readinessProbe", "lifecycle",
            "volumeDevices");

    private PodInputs() {}

    /**
     * Returns the argument for {@link PodInterpreter#shared}: JSON that is equal for the replicas of a workload. Returns
     * null if the pod has no command, open stdin or exec handler and passes its checks, so that there is nothing to
     * interpret.
     */
    public static @Nullable String of(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        boolean restarts = spec.path("restartPolicy").asString("Always").equals("Always");
        ContainerChecks checks = new ContainerChecks(spec);
        // A container of the pause image that is always restarted behaves like any that has no command.
        if (containers(spec).noneMatch(container -> hasExec(container)
                || (hasCommand(container) && !(restarts && isPlainPause(container))))
                && containers(spec).allMatch(checks::passesBySpec)) {
            return null;
        }
        ObjectNode inputs = select(spec, POD_FIELDS);
        copyVolumes(spec, "volumes", inputs);
        for (String list : CONTAINER_LISTS) {
            ArrayNode containers = inputs.putArray(list);
            for (JsonNode container : spec.path(list)) {
                ObjectNode selected = select(container, CONTAINER_FIELDS);
                copyVolumes(container, "volumeMounts", selected);
                if (!checks.passesBySpec(container) && container.has("resources")) {
                    selected.set("resources", container.path("resources")); // otherwise a resize keeps the outcome
                }
                containers.add(selected);
            }
        }
        return inputs.toString();
    }

    /** Returns the containers of all types in a pod's spec. */
    static Stream<JsonNode> containers(JsonNode spec) {
        return CONTAINER_LISTS.stream().flatMap(list -> spec.path(list).valueStream());
    }

    /** Whether {@link ContainerView#command} is not empty. */
    static boolean hasCommand(JsonNode container) {
        return !container.path("command").isEmpty() || !container.path("args").isEmpty()
                || container.path("stdin").asBoolean(false) || isPlainPause(container);
    }

    private static boolean isPlainPause(JsonNode container) {
        return Image.shortName(container).equals(ContainerView.PAUSE) && !container.has("command")
                && !container.has("args");
    }

    private static boolean hasExec(JsonNode container) {
        return Stream.of(Handler.values()).anyMatch(handler -> container.at(handler.pointer).has("exec"));
    }

    private static ObjectNode select(JsonNode object, List<String> fields) {
        ObjectNode selected = JsonNodes.FACTORY.objectNode();
        fields.stream().filter(object::has).forEach(field -> selected.set(field, object.get(field)));
        return selected;
    }

    private static void copyVolumes(JsonNode from, String field, ObjectNode to) {
        ArrayNode copies = to.putArray(field);
        for (JsonNode volume : from.path(field)) {
            copies.add(volume instanceof ObjectNode object
                    && volume.path("name").asString("").startsWith(Names.TOKEN_VOLUME_PREFIX)
                            ? object.deepCopy().put("name", Names.TOKEN_VOLUME_PREFIX)
                            : volume);
        }
    }
}
