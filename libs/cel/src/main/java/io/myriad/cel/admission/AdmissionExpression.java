package io.myriad.cel.admission;

import java.util.HashMap;
import java.util.Map;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.runtime.CelEvaluationException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.cel.CostBudget;
import io.myriad.cel.Environment;
import io.myriad.cel.NoObject;
import io.myriad.cel.PatchTypes;
import io.myriad.cel.PatchValue;
import io.myriad.cel.Program;
import io.myriad.cel.SchemaValues;

/**
 * An expression over an admission request and its objects, which are dynamically typed. Compiled on construction,
 * then immutable and thread-safe.
 */
public final class AdmissionExpression {
    private final String source;
    private final String error;
    private final @Nullable Program program;
    private final CelType type;
    private final boolean isPatch;

    private AdmissionExpression(String source, String error, @Nullable Program program, CelType type, boolean isPatch) {
        this.source = source;
        this.error = error;
        this.program = program;
        this.type = type;
        this.isPatch = isPatch;
    }

    /** Compiles an expression that may use the variables of a scope. */
    static AdmissionExpression compile(String expression, ExpressionScope scope, ExpressionResult result) {
        CelCompiler compiler = scope.compiler(result.isPatch() ? new PatchTypes(expression) : null);
        try {
            CelAbstractSyntaxTree tree = Environment.check(compiler, expression);
            CelType type = tree.getResultType();
            String problem = result.problem(type);
            if (!problem.isEmpty()) {
                return new AdmissionExpression(expression, problem, null, type, false);
            }
            return new AdmissionExpression(expression, "",
                    result.isPatch() ? Environment.mutationProgram(tree) : Environment.program(tree), type,
                    result.isPatch());
        } catch (CelValidationException | CelEvaluationException e) {
            return new AdmissionExpression(expression, "compilation failed: " + e.getMessage(), null, SimpleType.DYN,
                    false);
        }
    }

    /** Returns the expression as it was written. */
    public String source() {
        return source;
    }

    /** Returns the expression's result type. */
    CelType type() {
        return type;
    }

    /** Returns the compilation error, or an empty string. */
    public String error() {
        return error;
    }

    /**
     * Evaluates a boolean expression.
     *
     * @throws IllegalStateException with the reason, if the evaluation fails
     */
    public boolean holds(Map<String, Object> variables, CostBudget budget) {
        if (evaluate(variables, budget) instanceof Boolean answer) {
            return answer;
        }
        throw new IllegalStateException("must evaluate to bool");
    }

    /** Converts a JSON object, which may be absent, to a CEL value. */
    public static Object value(JsonNode value) {
        return value.isNull() || value.isMissingNode() ? NoObject.INSTANCE : SchemaValues.of(value, null);
    }

    /**
     * Converts the result of a mutation expression to JSON.
     *
     * @throws IllegalStateException if it has no JSON form, or the type name of a nested object does not match its path
     */
    public static JsonNode patch(Object value) {
        return PatchValue.json(value);
    }

    /**
     * Evaluates the expression.
     *
     * @param variables values from {@link #value}, or opaque values of function libraries
     * @throws IllegalStateException with the reason, if the evaluation fails
     */
    public Object evaluate(Map<String, Object> variables) {
        return evaluate(variables, CostBudget.ofRequest());
    }

    /**
     * Evaluates the expression and charges its cost to a shared budget.
     *
     * @throws IllegalStateException with the reason, if the evaluation fails
     */
    public Object evaluate(Map<String, Object> variables, CostBudget budget) {
        if (program == null) {
            throw new IllegalStateException(error);
        }
        return Environment.evaluateOrFail(program, isPatch ? plain(variables) : variables, budget);
    }

    /**
     * Replaces {@link NoObject} by CEL's null. The runtime for mutations copies maps and would turn it into an empty
     * object.
     */
    private static Map<String, Object> plain(Map<String, Object> variables) {
        Map<String, Object> plain = new HashMap<>(variables);
        plain.replaceAll((name, value) -> NoObject.plain(value));
        return plain;
    }
}
