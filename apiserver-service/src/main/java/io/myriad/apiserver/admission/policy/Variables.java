package io.myriad.apiserver.admission.policy;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.cel.CostBudget;

/**
 * The {@code variables} of a policy. Each one is evaluated on first use and can refer to those before it. Used by one
 * thread.
 */
final class Variables extends AbstractMap<String, Object> {
    /** A named variable and its expression. */
    record Definition(String name, Expression expression) {}

    private final List<Definition> definitions;
    private final int visible;
    private final Map<String, Object> inputs;
    private final Map<String, Object> known;
    private final CostBudget budget;

    /**
     * @param inputs the CEL activation, without {@code variables}
     * @param budget the runtime cost budget shared by the expressions
     */
    Variables(List<Definition> definitions, Map<String, Object> inputs, CostBudget budget) {
        this(definitions, definitions.size(), inputs, new HashMap<>(), budget);
    }

    private Variables(List<Definition> definitions, int visible, Map<String, Object> inputs,
            Map<String, Object> known, CostBudget budget) {
        this.definitions = definitions;
        this.visible = visible;
        this.inputs = inputs;
        this.known = known;
        this.budget = budget;
    }

    /** Returns the CEL activation with these variables added. */
    Map<String, Object> withInputs() {
        Map<String, Object> all = new HashMap<>(inputs);
        all.put("variables", this);
        return all;
    }

    private int find(@Nullable Object name) {
        for (int i = 0; i < visible; i++) {
            if (definitions.get(i).name.equals(name)) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public boolean containsKey(@Nullable Object name) {
        return find(name) >= 0;
    }

    @Override
    public @Nullable Object get(@Nullable Object name) {
        int at = find(name);
        if (at < 0) {
            return null;
        }
        Definition definition = definitions.get(at);
        Object value = known.get(definition.name);
        if (value == null) {
            try {
                value = definition.expression.program()
                        .evaluate(new Variables(definitions, at, inputs, known, budget).withInputs(), budget);
            } catch (IllegalStateException e) {
                throw new Expression.Failure(
                        "composited variable \"" + definition.name + "\" fails to evaluate: " + e.getMessage());
            }
            known.put(definition.name, value);
        }
        return value;
    }

    @Override
    public int size() {
        return visible;
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        Map<String, Object> all = new LinkedHashMap<>();
        for (Definition definition : definitions.subList(0, visible)) {
            Object value = get(definition.name);
            if (value != null) {
                all.put(definition.name, value);
            }
        }
        return all.entrySet();
    }
}
