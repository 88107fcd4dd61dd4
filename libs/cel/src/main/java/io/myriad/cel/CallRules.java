package io.myriad.cel;

import java.util.Optional;
import java.util.Set;

import dev.cel.bundle.Cel;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.validator.CelAstValidator;

import io.myriad.api.regex.Regex;

/**
 * Validates calls beyond the types of their arguments: lists must have elements that can be added or compared, and
 * literal formats must match their arguments.
 */
final class CallRules implements CelAstValidator {
    private static final Set<CelKind> SUMMABLE = Set.of(CelKind.INT, CelKind.UINT, CelKind.DOUBLE, CelKind.DURATION,
            CelKind.DYN, CelKind.TYPE_PARAM);
    private static final Set<CelKind> COMPARABLE = Set.of(CelKind.INT, CelKind.UINT, CelKind.DOUBLE, CelKind.DURATION,
            CelKind.DYN, CelKind.TYPE_PARAM, CelKind.BOOL, CelKind.TIMESTAMP, CelKind.STRING, CelKind.BYTES);

    @Override
    public void validate(CelNavigableAst navigable, Cel cel, IssuesFactory issues) {
        CelAbstractSyntaxTree tree = navigable.getAst();
        navigable.getRoot().allNodes().filter(node -> node.getKind() == Kind.CALL).forEach(node -> {
            CelExpr.CelCall call = node.expr().call();
            switch (call.function()) {
                case "sum" -> elements(tree, node.id(), call, SUMMABLE, issues);
                case "min", "max", "isSorted" -> elements(tree, node.id(), call, COMPARABLE, issues);
                case "format" -> format(tree, node.id(), call, issues);
                case "matches" -> pattern(call.function(), call.args().getLast(), issues);
                case "find", "findAll" -> pattern(call.function(), call.args().getFirst(), issues);
                default -> {
                    // Type checking is enough for other functions.
                }
            }
        });
    }

    private static void elements(CelAbstractSyntaxTree tree, long id, CelExpr.CelCall call, Set<CelKind> allowed,
            IssuesFactory issues) {
        CelType type = call.target().flatMap(target -> tree.getType(target.id())).orElse(null);
        if (type instanceof ListType list && list.hasElemType() && !allowed.contains(list.elemType().kind())) {
            issues.addError(id, "found no matching overload for '" + call.function() + "' applied to '"
                    + type.name() + "(" + list.elemType().name() + ").()'");
        }
    }

    /** Validates a literal pattern against the RE2 syntax used in evaluation, which differs from Java's. */
    private static void pattern(String function, CelExpr argument, IssuesFactory issues) {
        if (argument.getKind() != Kind.CONSTANT
                || argument.constant().getKind() != CelConstant.Kind.STRING_VALUE) {
            return;
        }
        try {
            Regex.compile(argument.constant().stringValue());
        } catch (IllegalArgumentException e) {
            issues.addError(argument.id(), "invalid " + function + " argument: " + e.getMessage());
        }
    }

    private static void format(CelAbstractSyntaxTree tree, long id, CelExpr.CelCall call, IssuesFactory issues) {
        Optional<String> pattern = call.target().filter(target -> target.getKind() == Kind.CONSTANT)
                .map(CelExpr::constant).filter(constant -> constant.getKind() == CelConstant.Kind.STRING_VALUE)
                .map(CelConstant::stringValue);
        if (pattern.isEmpty() || call.args().size() != 1 || call.args().getFirst().getKind() != Kind.LIST) {
            return;
        }
        String problem = StringFormat.problem(pattern.get(), call.args().getFirst().list().elements().stream()
                .map(argument -> tree.getType(argument.id()).map(CelType::kind).orElse(CelKind.DYN)).toList());
        if (!problem.isEmpty()) {
            issues.addError(id, problem);
        }
    }
}
