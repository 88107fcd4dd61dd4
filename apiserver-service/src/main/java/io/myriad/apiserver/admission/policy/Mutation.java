package io.myriad.apiserver.admission.policy;

import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.patch.JsonPatch;
import io.myriad.apiserver.admission.AdmittedObjects;
import io.myriad.cel.CostBudget;
import io.myriad.cel.admission.ExpressionResult;
import io.myriad.cel.admission.ExpressionScope;

/**
 * A mutation of a MutatingAdmissionPolicy.
 *
 * @param expression the expression that evaluates to the patch
 * @param merged whether the patch is an apply configuration rather than a JSON patch
 */
record Mutation(Expression expression, boolean merged) {
    static Mutation of(JsonNode node, ExpressionScope scope) {
        boolean merged = !node.path("patchType").asString("").equals("JSONPatch");
        JsonNode text = node.path(merged ? "applyConfiguration" : "jsonPatch").path("expression");
        return new Mutation(Expression.of(text, scope, merged ? ExpressionResult.OBJECT : ExpressionResult.JSON_PATCH),
                merged);
    }

    /**
     * Returns the mutated object, with defaults applied.
     *
     * @param inputs the CEL activation, including {@code variables}
     * @throws Expression.Failure if the patch cannot be evaluated or applied
     */
    ObjectNode apply(ObjectNode object, Map<String, Object> inputs, AdmittedObjects objects,
            AdmittedObjects.Version version) {
        JsonNode patch = expression.patch(inputs, CostBudget.ofRequest());
        if (!merged) {
            return patched(object, patch, objects, version);
        }
        try {
            return objects.merged(object, (ObjectNode) patch, version);
        } catch (IllegalArgumentException e) {
            throw new Expression.Failure("error applying patch: " + e.getMessage());
        }
    }

    private static ObjectNode patched(ObjectNode object, JsonNode patch, AdmittedObjects objects,
            AdmittedObjects.Version version) {
        JsonNode patched;
        try {
            patched = JsonPatch.applyWhereTestsHold(object, patch);
        } catch (StatusException e) {
            throw new Expression.Failure("JSON Patch: " + e.status().message().replace(JsonPatch.REJECTED, ""));
        }
        if (patched instanceof ObjectNode tree) {
            return objects.decodeAndDefaultStrictly(tree, version);
        }
        throw new Expression.Failure("JSON Patch: patched value is not an object");
    }
}
