package io.myriad.interpreter.jq;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.interpreter.limit.Budget;

/** A jq expression. Immutable and thread-safe. */
public final class JsonQuery {
    /** The work limit of one evaluation. */
    static final long WORK_MAX = 1_000_000;
    /** Maximum length of the expression quoted in an error message. */
    private static final int SHOWN_MAX = 200;

    private final Filter filter;

    private JsonQuery(Filter filter) {
        this.filter = filter;
    }

    /**
     * Parses an expression.
     *
     * @throws IllegalArgumentException if it is malformed or uses an unsupported feature
     */
    public static JsonQuery parse(String text) {
        try {
            return new JsonQuery(QueryParser.parse(text));
        } catch (IllegalArgumentException e) {
            String shown = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "..." : text;
            throw new IllegalArgumentException("jq expression \"" + shown + "\" is not supported: " + e.getMessage(),
                    e);
        }
    }

    /**
     * Returns the non-null results for a value. As in KWOK, an expression that raises an error has no results.
     *
     * @throws LimitException if the evaluation exceeds a limit
     */
    public List<JsonNode> apply(JsonNode value) {
        Budget budget = new Budget(WORK_MAX);
        List<JsonNode> results = new ArrayList<>(1);
        try {
            filter.apply(value, new Filter.Scope(budget), result -> {
                if (!result.isNull()) {
                    budget.allocate(0);
                    results.add(result);
                }
            });
        } catch (QueryException e) {
            return List.of();
        }
        return results;
    }
}
