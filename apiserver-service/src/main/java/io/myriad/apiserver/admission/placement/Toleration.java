package io.myriad.apiserver.admission.placement;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/**
 * A toleration, as admission plugins compare them.
 *
 * @param seconds the {@code tolerationSeconds}, or null
 */
public record Toleration(String key, String operator, String value, String effect, @Nullable Long seconds) {
    static List<Toleration> listOf(JsonNode tolerations) {
        return tolerations.valueStream().map(item -> new Toleration(item.path("key").stringValue(""),
                item.path("operator").stringValue(""), item.path("value").stringValue(""),
                item.path("effect").stringValue(""),
                item.hasNonNull("tolerationSeconds") ? item.path("tolerationSeconds").longValue() : null)).toList();
    }

    ObjectNode toJson() {
        ObjectNode json = JsonNodes.FACTORY.objectNode().put("key", key).put("operator", operator).put("value", value)
                .put("effect", effect);
        json.removeIf(text -> text.stringValue().isEmpty());
        return seconds == null ? json : json.put("tolerationSeconds", seconds);
    }

    /** Whether this toleration tolerates every taint that the other does, for at least as long. */
    boolean covers(Toleration other) {
        if (equals(other)) {
            return true;
        }
        boolean exists = operator.equals("Exists");
        // As upstream, an empty operator stands for Equal only in this toleration, and not in the other.
        boolean sameValue = (operator.isEmpty() || operator.equals("Equal")) && other.operator.equals("Equal")
                && value.equals(other.value);
        boolean longEnough = !effect.equals("NoExecute") || seconds == null
                || (other.seconds != null && other.seconds <= seconds);
        return (key.equals(other.key) || (key.isEmpty() && exists)) && (effect.isEmpty() || effect.equals(other.effect))
                && (exists || sameValue) && longEnough;
    }
}
