package io.myriad.cel.validation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

import io.myriad.api.FieldError;
import io.myriad.api.custom.Structural;
import io.myriad.api.version.Features;
import io.myriad.cel.NewExpressions;
import io.myriad.cel.SchemaSizes;

/**
 * Validates the rules of a CustomResourceDefinition's schema: they must compile, and their estimated cost must be
 * within the limits for each rule and for all of them. An instance validates one schema.
 */
final class DefinitionCheck {
    private static final double MAX_COST = 10_000_000;
    private static final double MAX_TOTAL_COST = 100_000_000;
    /** Number of most expensive rules that are reported when the total cost limit is exceeded. */
    private static final int REPORTED_RULES = 4;
    /** The cardinality within unbounded lists and maps. It is then estimated from the maximum request size. */
    private static final double UNLIMITED = -1;

    private record RuleCost(String path, double cost) {}

    private final Features features;
    private final List<FieldError> errors = new ArrayList<>();
    private final List<RuleCost> costs = new ArrayList<>();

    DefinitionCheck(Features features) {
        this.features = features;
    }

    List<FieldError> check(Structural schema, String path) {
        check(schema, path, "", 1);
        double total = costs.stream().mapToDouble(RuleCost::cost).sum();
        if (total > MAX_TOTAL_COST) {
            costs.stream().filter(rule -> rule.cost >= MAX_TOTAL_COST / 100)
                    .sorted(Comparator.comparingDouble(RuleCost::cost).reversed()).limit(REPORTED_RULES)
                    .forEach(rule -> errors.add(FieldError.forbidden(rule.path, "contributed to estimated rule cost "
                            + "total exceeding cost limit for entire OpenAPIv3 schema")));
            errors.add(FieldError.forbidden(path, tooCostly(
                    "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema", total,
                    MAX_TOTAL_COST)));
        }
        return errors;
    }

    /**
     * @param uncorrelated the path of the nearest ancestor whose values cannot be correlated with old ones, or empty
     * @param count the maximum cardinality of this schema's values in an object, or {@link #UNLIMITED}
     */
    private void check(Structural schema, String path, String uncorrelated, double count) {
        if (!schema.hasRules()) {
            return;
        }
        List<CompiledRule> rules = schema.rules().isEmpty() ? List.of() : new Compilation(schema).run();
        for (int i = 0; i < rules.size(); i++) {
            String at = path + ".x-kubernetes-validations[" + i + "]";
            observe(at + ".rule", "estimated rule cost",
                    rules.get(i).cost() * (count == UNLIMITED ? SchemaSizes.occurrences(schema) : count));
            observe(at + ".messageExpression", "estimated messageExpression cost", rules.get(i).messageCost());
            report(rules.get(i), at, uncorrelated);
        }
        String below = uncorrelated.isEmpty() && schema.mapType().equals("atomic") ? path : uncorrelated;
        schema.properties()
                .forEach((name, property) -> check(property, path + ".properties[" + name + "]", below, count));
        if (schema.additional() != null) {
            check(schema.additional(), path + ".additionalProperties", uncorrelated,
                    count(schema, "maxProperties", count));
        }
        if (schema.items() != null) {
            check(schema.items(), path + ".items",
                    uncorrelated.isEmpty() && !schema.listType().equals("map") ? path : uncorrelated,
                    count(schema, "maxItems", count));
        }
    }

    private static double count(Structural container, String limit, double count) {
        return count == UNLIMITED || !container.source().path(limit).isNumber()
                ? UNLIMITED
                : count * Math.max(0, container.source().path(limit).asDouble());
    }

    private void observe(String path, String name, double cost) {
        costs.add(new RuleCost(path, cost));
        if (cost > MAX_COST) {
            errors.add(FieldError.forbidden(path, tooCostly(name, cost, MAX_COST)));
        }
    }

    private static String tooCostly(String name, double cost, double limit) {
        double factor = cost / limit;
        String times = factor > 100
                ? "more than 100x"
                : String.format(Locale.ROOT, factor < 1.5 ? "%fx" : "%.1fx", factor);
        return name + " exceeds budget by factor of " + times + " (try simplifying the rule, or adding maxItems, "
                + "maxProperties, and maxLength where arrays, maps, and strings are declared)";
    }

    private void reportError(String at, String expression, String compilationError) {
        String error = compilationError.isEmpty() ? NewExpressions.problem(expression, features) : compilationError;
        if (!error.isEmpty()) {
            errors.add(FieldError.invalid(at, expression, error));
        }
    }

    private void report(CompiledRule compiled, String at, String uncorrelated) {
        Structural.Rule rule = compiled.rule();
        reportError(at + ".rule", rule.expression(), compiled.error());
        reportError(at + ".messageExpression", rule.messageExpression(), compiled.messageError());
        if (compiled.usesOldSelf() && !uncorrelated.isEmpty()) {
            errors.add(FieldError.invalid(at + ".rule", rule.expression(),
                    "oldSelf cannot be used on the uncorrelatable portion of the schema within " + uncorrelated));
        } else if (!compiled.usesOldSelf() && compiled.error().isEmpty() && rule.optionalOldSelf() != null) {
            errors.add(FieldError.invalid(at + ".optionalOldSelf", compiled.optionalOldSelf(),
                    "may not be set if oldSelf is not used in rule"));
        }
    }
}
