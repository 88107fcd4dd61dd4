package io.myriad.hollow.jq;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.hollow.program.Budget;

/** A part of an expression: makes none, one or several results of an input. */
interface Filter {
    Filter IDENTITY = (input, scope, out) -> out.accept(input);

    /** The budget of an evaluation, and the variables that are bound. */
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

    /** Passes the results on without charging for them; callers use {@link #apply}. */
    void produce(JsonNode input, Scope scope, Consumer<JsonNode> out);

    /** Passes the results on. */
    default void apply(JsonNode input, Scope scope, Consumer<JsonNode> out) {
        scope.budget().spend(1);
        produce(input, scope, result -> {
            scope.budget().spend(1);
            out.accept(result);
        });
    }

    /** All results. Filters loop over this, so that the depth of the stack is that of the expression. */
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

    /** Gives each result of this filter to another. */
    default Filter pipe(Filter next) {
        return (input, scope, out) -> all(input, scope).forEach(result -> next.apply(result, scope, out));
    }

    /** Combines each result of this filter with each result of another, for the same input. */
    default Filter combine(Filter right, Values.Operator operator) {
        return (input, scope, out) -> {
            for (JsonNode second : right.all(input, scope)) {
                for (JsonNode first : all(input, scope)) {
                    out.accept(operator.apply(first, second, scope.budget()));
                }
            }
        };
    }

    /** An array of the results. */
    default Filter collect() {
        return (input, scope, out) -> out.accept(Values.array(all(input, scope), scope.budget()));
    }

    /** The results up to the first error, then what the handler makes of its message. */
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

    /** For each result of this filter, the results of one of two others. */
    default Filter choose(Filter then, Filter otherwise) {
        return (input, scope, out) -> all(input, scope)
                .forEach(condition -> (Values.isTrue(condition) ? then : otherwise).apply(input, scope, out));
    }
}
