package io.myriad.cel.validation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.cel.runtime.CelEvaluationException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

import io.myriad.api.FieldError;
import io.myriad.api.custom.CorrelatedObject;
import io.myriad.api.custom.Structural;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.JsonValues;
import io.myriad.cel.CostBudget;
import io.myriad.cel.Environment;
import io.myriad.cel.Program;
import io.myriad.cel.SchemaValues;

/**
 * Evaluates the rules of a schema on an object, with cost limits for each rule and for the whole object. An instance
 * evaluates one object; it is not thread-safe.
 */
final class Evaluation {
    private static final int MAX_MESSAGE_CHARACTERS = 2048;

    private final List<FieldError> errors = new ArrayList<>();
    private final CostBudget budget = CostBudget.ofRequest();
    private boolean over;

    List<FieldError> run(SchemaProgram program, JsonNode object, @Nullable JsonNode old) {
        evaluate(program, object, old, old == null ? null : new CorrelatedObject(object, old, program.schema()), "");
        return errors;
    }

    private void evaluate(SchemaProgram program, JsonNode value, @Nullable JsonNode old,
            @Nullable CorrelatedObject change,
            String path) {
        if (over || value.isNull()) {
            return;
        }
        JsonNode before = old == null || old.isNull() || old.isMissingNode() ? null : old;
        if (!program.rules().isEmpty()) {
            evaluateRules(program, value, before, change, path);
        }
        if (value.isObject()) {
            value.forEachEntry((name, field) -> {
                SchemaProgram property = program.properties().get(name);
                boolean declared = program.schema().properties().containsKey(name);
                SchemaProgram below = property != null ? property : declared ? null : program.additional();
                if (below != null) {
                    String at = declared
                            ? path.isEmpty() ? name : path + "." + name
                            : path + "[" + name + "]";
                    boolean correlated = before != null && before.isObject()
                            && !program.schema().mapType().equals("atomic");
                    evaluate(below, field, correlated && before != null ? before.get(name) : null,
                            change == null ? null : change.field(name), at);
                }
            });
        } else if (value.isArray() && program.items() != null) {
            SchemaProgram items = program.items();
            for (int i = 0; i < value.size(); i++) {
                evaluate(items, value.get(i), oldElement(program.schema(), value.get(i), before),
                        change == null ? null : change.element(i), path + "[" + i + "]");
            }
        }
    }

    /** Returns the element of the old list that has the same map keys, or null. */
    private static @Nullable JsonNode oldElement(Structural list, JsonNode element, @Nullable JsonNode old) {
        if (!(old instanceof ArrayNode elements) || !list.listType().equals("map")) {
            return null;
        }
        for (JsonNode candidate : elements) {
            boolean same = list.mapKeys().stream()
                    .allMatch(key -> JsonValues.equal(key(element, key, list), key(candidate, key, list)));
            if (same) {
                return candidate;
            }
        }
        return null;
    }

    private static JsonNode key(JsonNode element, String key, Structural list) {
        JsonNode value = element.get(key);
        if (value != null) {
            return value;
        }
        Structural items = list.items();
        Structural property = items == null ? null : items.properties().get(key);
        JsonNode standard = property == null ? null : property.defaultValue();
        return standard == null ? JsonNodes.FACTORY.missingNode() : standard;
    }

    private void evaluateRules(SchemaProgram program, JsonNode value, @Nullable JsonNode old,
            @Nullable CorrelatedObject change, String path) {
        Map<String, Object> variables = new HashMap<>();
        variables.put("self", SchemaValues.of(value, program.schema()));
        Object oldSelf = old == null ? null : SchemaValues.of(old, program.schema());
        for (CompiledRule rule : program.rules()) {
            if (over) {
                return;
            }
            if (rule.usesOldSelf() && oldSelf == null && !rule.optionalOldSelf()) {
                continue;
            }
            Map<String, Object> all = new HashMap<>(variables);
            if (rule.optionalOldSelf()) {
                all.put("oldSelf", Optional.ofNullable(oldSelf));
            } else if (oldSelf != null) {
                all.put("oldSelf", oldSelf);
            }
            evaluateRule(rule, all, program.schema(), value, change, path);
        }
    }

    private void evaluateRule(CompiledRule compiled, Map<String, Object> variables, Structural schema, JsonNode value,
            @Nullable CorrelatedObject change, String path) {
        String described = compiled.rule().message().isEmpty()
                ? compiled.rule().expression()
                : compiled.rule().message();
        Program program = compiled.program();
        if (program == null) {
            add(path, schema.type(), "rule compile error: " + compiled.error());
            return;
        }
        try {
            if (Boolean.TRUE.equals(Environment.evaluate(program, variables, budget))) {
                return;
            }
        } catch (CostBudget.ExceededException e) {
            over = true;
            add(path, schema.type(), budget.isSpent()
                    ? "validation failed due to running out of cost budget, no further validation rules will be run"
                    : "'" + e.getMessage() + "': no further validation rules will be run due to call cost "
                            + "exceeds limit for rule: " + described);
            return;
        } catch (CelEvaluationException e) {
            add(path, schema.type(), Environment.reason(e) + " evaluating rule: " + described);
            return;
        }
        boolean forgiven = !compiled.usesOldSelf() && change != null && change.isUnchanged();
        if (!forgiven) {
            violated(compiled, variables, schema, value, path);
        }
    }

    private void violated(CompiledRule compiled, Map<String, Object> variables, Structural schema, JsonNode value,
            String path) {
        Structural.Rule rule = compiled.rule();
        String detail = message(compiled, variables);
        String at = rule.fieldPath().isEmpty() ? path : path + FieldNames.normal(rule.fieldPath());
        String field = at.startsWith(".") ? at.substring(1) : at.isEmpty() ? "<nil>" : at;
        boolean container = schema.type().equals("object") || schema.type().equals("array");
        String shown = container
                ? ""
                : value.isString() ? ": \"" + value.stringValue() + "\"" : ": " + value;
        errors.add(switch (rule.reason()) {
            case "FieldValueForbidden" -> FieldError.forbidden(field, detail);
            case "FieldValueRequired" -> FieldError.required(field, detail);
            case "FieldValueDuplicate" -> new FieldError(FieldError.Type.DUPLICATE, field, "Duplicate value" + shown);
            default -> new FieldError(FieldError.Type.INVALID, field, "Invalid value" + shown + ": " + detail);
        });
    }

    private String message(CompiledRule compiled, Map<String, Object> variables) {
        Program program = compiled.message();
        if (program != null) {
            try {
                Object made = Environment.evaluate(program, variables, budget);
                String text = made instanceof String string ? string.strip() : "";
                boolean fits = !text.isEmpty() && text.length() <= MAX_MESSAGE_CHARACTERS && text.indexOf('\n') < 0;
                if (fits) {
                    return text;
                }
            } catch (CelEvaluationException | CostBudget.ExceededException e) {
                // Fall back to the rule's static message.
            }
        }
        String own = compiled.rule().message().strip();
        return own.isEmpty() ? "failed rule: " + compiled.rule().expression().strip() : own;
    }

    private void add(String path, String type, String detail) {
        errors.add(FieldError.invalid(path.isEmpty() ? "<nil>" : path, type, detail));
    }
}
