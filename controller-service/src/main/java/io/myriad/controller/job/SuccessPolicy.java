package io.myriad.controller.job;

import tools.jackson.databind.JsonNode;

/**
 * The success policy of an indexed Job.
 *
 * @param rules the rules, of which any one must be met
 */
record SuccessPolicy(JsonNode rules) {
    /** Returns the index of the first rule that is met, or -1. */
    int met(Indexes succeeded, int completions) {
        for (int i = 0; i < rules.size() && !succeeded.isEmpty(); i++) {
            if (met(rules.get(i), succeeded, completions)) {
                return i;
            }
        }
        return -1;
    }

    private static boolean met(JsonNode rule, Indexes succeeded, int completions) {
        int count = rule.hasNonNull("succeededCount") ? rule.path("succeededCount").asInt(0) : Integer.MAX_VALUE;
        if (!rule.hasNonNull("succeededIndexes")) {
            return succeeded.size() >= count;
        }
        Indexes wanted = Indexes.parse(rule.path("succeededIndexes").asString(""), completions);
        int common = wanted.common(succeeded);
        return !wanted.isEmpty() && (common == wanted.size() || common >= count);
    }
}
