package io.myriad.apiserver.kind.core.pod;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonSyntax;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.kind.validation.Check;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Validates the annotation that held a pod's tolerations, as JSON, before they became a field. */
final class TolerationsAnnotation {
    static final String KEY = "scheduler.alpha.kubernetes.io/tolerations";
    private static final String SECONDS = "tolerationSeconds";
    private static final List<String> FIELDS = List.of("key", "operator", "value", "effect", SECONDS);

    private TolerationsAnnotation() {}

    static void validate(Check annotations, String json) {
        String syntaxError = JsonSyntax.error(json.getBytes(UTF_8));
        JsonNode tolerations = syntaxError == null ? decode(json) : null;
        if (tolerations == null) {
            annotations.invalidKey(KEY, syntaxError == null ? "must be a JSON list of tolerations" : syntaxError);
        } else {
            TolerationValidation.validate(annotations.at(KEY).on(tolerations));
        }
    }

    /** Returns null if a value has the wrong type. As in Go, field names ignore case, and null fits every type. */
    private static @Nullable JsonNode decode(String json) {
        JsonNode list;
        try {
            list = JsonMapper.shared().readTree(json);
        } catch (JacksonException e) {
            return null;
        }
        boolean valid = list.isArray() || list.isNull();
        ArrayNode tolerations = JsonNodes.FACTORY.arrayNode();
        for (JsonNode item : list) {
            valid &= item.isObject() || item.isNull();
            ObjectNode toleration = tolerations.addObject();
            item.forEachEntry((name, value) -> FIELDS.stream()
                    .filter(field -> field.equalsIgnoreCase(name) && !value.isNull())
                    .forEach(field -> toleration.set(field, value)));
            valid &= toleration.propertyStream().allMatch(field -> field.getKey().equals(SECONDS)
                    ? field.getValue().isIntegralNumber()
                    : field.getValue().isString());
        }
        return valid ? tolerations : null;
    }
}
