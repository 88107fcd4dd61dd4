package io.myriad.interpreter.jq;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.interpreter.limit.Budget;

/** A jq filter, which maps an input to zero or more results. */
interface Filter {
    Filter IDENTITY = (input, scope, out) -> out.accept(input);

    /** The budget and the variable bindings of an evaluation. */
    record Scope(Budget budget, Map<String, JsonNode> variables) {
        Scope(Budget budget) {
            this(budget, Map.of());
        }

        Scope with(String name, JsonNode value) {
            budget.spend(variables.size() + name.length());
            Map<String, JsonNode> more = new HashMap<>(variables);
            more.put(name, value);
            return new Scope(budget, more);
        }
    }

    /** Emits the results without charging the budget. Callers use {@link #apply} instead. */
    void produce(JsonNode input, Scope scope, Consumer<JsonNode> out);

    /** Emits the results and charges the budget for them. */
    default void apply(JsonNode input, Scope scope, Consumer<JsonNode> out) {
        scope.budget().spend(1);
        produce(input, scope, result -> {
            scope.budget().spend(1);
            out.accept(result);
        });
    }

    /**
     * Collects all results. Filters iterate over this list, so that the stack depth is bounded by the expression's
     * depth.
     */
    default List<JsonNode> all(JsonNode input, Scope scope) {
        List<JsonNode> results = new ArrayList<>(1);
        apply(input, scope, result -> {
            scope.budget().occupy(Budget.bytes(0));
            results.add(result);
        });
        return results;
    }

    static Filter constant(JsonNode value) {
        return (input, scope, out) -> out.accept(value);
    }

    /** The operator {@code |}: feeds each result of this filter into the next. */
    default Filter pipe(Filter next) {
        return (input, scope, out) -> all(input, scope).forEach(result -> next.apply(result, scope, out));
    }

    /** Applies an operator to each pair of results of this filter and another, for the same input. */
    default Filter combine(Filter right, Values.Operator operator) {
        return (input, scope, out) -> {
            for (JsonNode second : right.all(input, scope)) {
                for (JsonNode first : all(input, scope)) {
                    out.accept(operator.apply(first, second, scope.budget()));
                }
            }
        };
    }

    /** Returns a filter that collects the results into an array. */
    default Filter collect() {
        return (input, scope, out) -> out.accept(Values.array(all(input, scope), scope.budget()));
    }

    /**
     * Implements {@code try ... catch}: emits the results up to the first error, then the handler's results for its
     * message.
     */
    default Filter recover(Filter handler) {
        return (input, scope, out) -> {
            List<JsonNode> results = new ArrayList<>(1);
            try {
                apply(input, scope, result -> {
                    scope.budget().occupy(Budget.bytes(0));
                    results.add(result);
                });
            } catch (QueryException e) {
                results.addAll(handler.all(StringNode.valueOf(e.getMessage()), scope));
            }
            results.forEach(out);
        };
    }

    /** Implements {@code if}: each result of this filter selects one of the two branches. */
    default Filter choose(Filter then, Filter otherwise) {
        return (input, scope, out) -> all(input, scope)
                .forEach(condition -> (Values.isTrue(condition) ? then : otherwise).apply(input, scope, out));
    }
}
