package io.myriad.hollow.stage;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.PatchType;
import io.myriad.interpreter.template.GoTemplate;

/**
 * A KWOK Stage: one step in the lifecycle of pods, nodes or other objects.
 *
 * @param kind the kind of the objects that it applies to
 * @param selects the stage's selector
 * @param weight the relative probability among matching stages; a stage with 0 is chosen only if none has more
 * @param delay the delay before the stage is played
 * @param jitter the upper bound of a random delay, if greater than {@code delay}; null for no jitter
 * @param steps the actions to perform, in order
 * @param immediate whether the next stage is matched even if this one did not change the object
 */
public record Stage(String name, GroupVersionKind kind, Selector selects, Setting weight, Setting delay,
        @Nullable Setting jitter, List<Step> steps, boolean immediate) {
    public static final GroupVersionKind POD = GroupVersionKind.of("v1", "Pod");
    public static final GroupVersionKind NODE = GroupVersionKind.of("v1", "Node");

    /** Whether the objects of a kind belong to a kubelet, with which stages share them. */
    static boolean hasKubelet(GroupVersionKind kind) {
        return kind.equals(POD) || kind.equals(NODE);
    }

    boolean writesStatus() {
        return steps.stream().anyMatch(step -> step instanceof Patch patch && patch.subresource.equals("status"));
    }

    boolean deletes() {
        return steps.contains(new Delete());
    }

    /**
     * The conditions of a selector, all of which must hold.
     *
     * @param scope those that say which objects the stage is meant for
     * @param state those that mention the status, and so say when it is due
     */
    public record Selector(List<Predicate<JsonNode>> scope, List<Predicate<JsonNode>> state) {
        public boolean test(JsonNode object) {
            return hasInScope(object) && state.stream().allMatch(condition -> condition.test(object));
        }

        boolean hasInScope(JsonNode object) {
            return scope.stream().allMatch(condition -> condition.test(object));
        }
    }

    /**
     * A numeric setting that each object can override.
     *
     * @param fallback the default value
     * @param from the query for an object's own value, or null
     */
    record Setting(long fallback, @Nullable Function<JsonNode, List<JsonNode>> from) {}

    /** An action that a stage performs on an object. */
    sealed interface Step {}

    /** Records an event. */
    record RecordEvent(boolean warning, String reason, String message) implements Step {}

    /** Deletes the object. */
    record Delete() implements Step {}

    /**
     * Changes the finalizers.
     *
     * @param empty whether the existing finalizers are removed first
     */
    record Finalizers(List<String> add, List<String> remove, boolean empty) implements Step {
        /** Returns the merge patch that updates the object's finalizers. */
        JsonNode patch(JsonNode object) {
            Set<String> names = new LinkedHashSet<>();
            if (!empty) {
                object.path("metadata").path("finalizers").forEach(one -> names.add(one.asString("")));
            }
            remove.forEach(names::remove);
            names.addAll(add);
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            ArrayNode list = patch.putObject("metadata").putArray("finalizers");
            names.forEach(list::add);
            return patch;
        }
    }

    /** Creates or patches the object that the template of a patch describes. */
    record Apply(Patch patch) implements Step {}

    /**
     * Patches the object.
     *
     * @param subresource such as {@code status}, or empty
     * @param root the field that the template renders, or empty for the whole object
     * @param user the user to impersonate, or empty
     */
    record Patch(String subresource, String root, PatchType type, GoTemplate template, String user) implements Step {
        /**
         * Renders the patch for an object.
         *
         * @throws IllegalArgumentException if the template fails or its output is not a valid patch
         * @throws LimitException if the template exceeds a limit
         */
        JsonNode body(JsonNode object, GoTemplate.Functions functions) {
            byte[] yaml = template.render(object, functions).getBytes(StandardCharsets.UTF_8);
            List<JsonNode> documents;
            try {
                documents = YamlReader.readAll(yaml);
            } catch (StatusException e) {
                throw new IllegalArgumentException("the template's result is not YAML: " + e.getMessage(), e);
            }
            JsonNode described = documents.isEmpty() ? JsonNodes.FACTORY.objectNode() : documents.getFirst();
            if (root.isEmpty()) {
                return described;
            }
            if (type != PatchType.JSON) {
                return JsonNodes.FACTORY.objectNode().set(root, described);
            }
            for (JsonNode operation : described) {
                if (!(operation instanceof ObjectNode fields)) {
                    throw new IllegalArgumentException("a JSON patch must be a list of operations");
                }
                fields.put("path", "/" + root + operation.path("path").asString(""));
            }
            return described;
        }
    }
}
