package io.myriad.cel;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import dev.cel.common.CelValidationException;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.runtime.CelEvaluationException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import io.myriad.api.tree.JsonNodes;

/** An expression over one dynamically typed object, {@code self}. Immutable and thread-safe. */
public final class ObjectExpression {
    private static final String SELF = "self";
    private static final CelCompiler COMPILER = Environment.compiler().addVar(SELF, SimpleType.DYN).build();

    private final Program program;

    private ObjectExpression(Program program) {
        this.program = program;
    }

    /**
     * Compiles an expression.
     *
     * @throws IllegalArgumentException with the compiler's message
     */
    public static ObjectExpression compile(String expression) {
        try {
            return new ObjectExpression(Environment.program(Environment.check(COMPILER, expression)));
        } catch (CelValidationException | CelEvaluationException e) {
            throw new IllegalArgumentException(
                    "compilation failed: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }

    /**
     * Returns the result if it is a scalar; durations and timestamps become strings. Returns a missing node for other
     * results, and if the evaluation fails, for example on an absent field.
     *
     * @throws IllegalStateException if the evaluation exceeds the cost limit
     */
    public JsonNode evaluate(JsonNode self) {
        JsonNodeFactory json = JsonNodes.FACTORY;
        try {
            return switch (Environment.evaluate(program, Map.of(SELF, SchemaValues.of(self, null)),
                    CostBudget.ofRequest())) {
                case Boolean value -> json.booleanNode(value);
                case Number value -> json.numberNode(value.longValue());
                case String value -> json.stringNode(value);
                case Duration value -> json.stringNode(value.toMillis() + "ms");
                case Instant value -> json.stringNode(value.toString());
                default -> json.missingNode();
            };
        } catch (CelEvaluationException e) {
            return json.missingNode();
        } catch (CostBudget.ExceededException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }
}
