package io.myriad.hollow.stage;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.YamlReader;
import io.myriad.control.client.PatchType;
import io.myriad.hollow.jq.JsonQuery;

/**
 * One stage in the life of pods or nodes.
 *
 * @param kind {@code Pod} or {@code Node}
 * @param selects whether an object is ready for it
 * @param weight how likely it is among several; 0 only if none has more
 * @param delay how long an object waits for it
 * @param jitter the longest that an object waits, if longer than the delay; null for no longer
 * @param steps what happens then, in order
 * @param immediate whether the next stage follows even if this one has changed nothing
 */
public record Stage(String name, String kind, Predicate<JsonNode> selects, Setting weight, Setting delay,
        @Nullable Setting jitter, List<Step> steps, boolean immediate) {

    /**
     * A number that objects can have of their own.
     *
     * @param fallback that of the others
     * @param from finds their own; null if they have none
     */
    record Setting(long fallback, @Nullable JsonQuery from) {}

    /** Something that a stage does to an object. */
    sealed interface Step {}

    /** Records an event. */
    record Tell(boolean warning, String reason, String message) implements Step {}

    /** Removes the object. */
    record Delete() implements Step {}

    /**
     * Changes the finalizers.
     *
     * @param empty whether those that are there go first
     */
    record Finalizers(List<String> add, List<String> remove, boolean empty) implements Step {
        /** The merge patch that changes those of an object. */
        JsonNode patch(JsonNode object) {
            Set<String> names = new LinkedHashSet<>();
            if (!empty) {
                object.path("metadata").path("finalizers").forEach(one -> names.add(one.asString("")));
            }
            remove.forEach(names::remove);
            names.addAll(add);
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            ArrayNode list = patch.putObject("metadata").putArray("finalizers");
            names.forEach(list::add);
            return patch;
        }
    }

    /**
     * Patches the object.
     *
     * @param subresource such as {@code status}, or empty
     * @param root the field of the object that the template describes, or empty for the whole
     */
    record Patch(String subresource, String root, PatchType type, GoTemplate template) implements Step {
        /**
         * What the template makes of an object.
         *
         * @throws IllegalArgumentException if that is no patch, or the template fails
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
            JsonNode described = documents.isEmpty() ? JsonNodeFactory.instance.objectNode() : documents.getFirst();
            if (root.isEmpty()) {
                return described;
            }
            if (type != PatchType.JSON) {
                return JsonNodeFactory.instance.objectNode().set(root, described);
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
