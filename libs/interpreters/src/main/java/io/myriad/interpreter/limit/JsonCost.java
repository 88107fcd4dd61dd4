package io.myriad.interpreter.limit;

import tools.jackson.databind.JsonNode;

/** Charges a budget for JSON values. */
public final class JsonCost {
    /** Maximum nesting depth of a value that a program builds, compares or prints. */
    public static final int DEPTH_MAX = 200;

    private JsonCost() {}

    /**
     * Charges for traversing a value, and returns it. Shared subtrees are charged at each occurrence, so a value that
     * passes is safe to compare and print.
     */
    public static <T extends JsonNode> T measured(T value, Budget budget) {
        visit(value, budget, 0);
        return value;
    }

    private static void visit(JsonNode value, Budget budget, int depth) {
        if (depth > DEPTH_MAX) {
            throw new LimitException(LimitException.Limit.DEPTH, "a value is nested deeper than " + DEPTH_MAX);
        }
        budget.spend(value.isString() ? value.stringValue().length() + 1L : 4);
        for (String name : value.propertyNames()) {
            budget.spend(name.length());
        }
        for (JsonNode child : value) {
            visit(child, budget, depth + 1);
        }
    }
}
