package io.myriad.cel;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.cel.common.CelValidationException;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.navigation.CelNavigableExpr;
import dev.cel.parser.CelParser;
import dev.cel.parser.CelParserFactory;

import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;

/**
 * The functions that stored expressions can use, but new ones cannot. Kubernetes accepts a function one release after it
 * can evaluate it, so that a cluster can be rolled back.
 */
public final class NewExpressions {
    private static final Set<String> NOT_YET_ACCEPTED = Set.of("includes");
    private static final Set<String> LISTS_EXTENSION = Set.of("sort", "sortBy", "slice", "flatten", "distinct",
            "reverse", "range");
    private static final String SHARED_DEVICE = "allowMultipleAllocations";
    /** Has no macros, so that they appear as calls. */
    private static final CelParser PARSER = CelParserFactory.standardCelParserBuilder()
            .setOptions(Environment.OPTIONS.toBuilder().enableOptionalSyntax(true).build()).build();

    private NewExpressions() {}

    /** Like {@link #problem}, for a device selector, whose variable has a field that depends on a gate. */
    public static String deviceProblem(String expression, Features features) {
        try {
            boolean undefined = !features.isEnabled(Feature.DRA_CONSUMABLE_CAPACITY)
                    && expression.contains(SHARED_DEVICE)
                    && nodes(expression).map(node -> node.expr().selectOrDefault())
                            .anyMatch(select -> select.field().equals(SHARED_DEVICE)
                                    && select.operand().identOrDefault().name().equals("device"));
            return undefined
                    ? "compilation failed: undefined field '" + SHARED_DEVICE + "'"
                    : problem(expression, features);
        } catch (CelValidationException _) {
            return ""; // The compiler reports syntax errors.
        }
    }

    private static Stream<CelNavigableExpr> nodes(String expression) throws CelValidationException {
        return CelNavigableAst.fromAst(PARSER.parse(expression).getAst()).getRoot().allNodes();
    }

    /** Returns the compilation error for a function that a new expression cannot use in this version, or empty. */
    public static String problem(String expression, Features features) {
        List<String> suspects = Stream.concat(NOT_YET_ACCEPTED.stream(),
                features.isEnabled(Feature.CEL_LISTS_EXTENSION) ? Stream.empty() : LISTS_EXTENSION.stream())
                .filter(expression::contains).toList();
        try {
            return suspects.isEmpty()
                    ? ""
                    : nodes(expression)
                            .map(node -> node.expr().callOrDefault().function()).filter(suspects::contains).findFirst()
                            .map(function -> "compilation failed: undeclared reference to '" + function
                                    + "' in Kubernetes " + features.version())
                            .orElse("");
        } catch (CelValidationException _) {
            return ""; // The compiler reports syntax errors.
        }
    }
}
