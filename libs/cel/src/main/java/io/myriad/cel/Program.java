package io.myriad.cel;

import java.util.List;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.navigation.CelNavigableExpr;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import org.jspecify.annotations.Nullable;

/** An expression that is ready to be evaluated. Immutable and thread-safe. */
public final class Program {
    private final CelRuntime.Program executable;
    /**
     * Function calls, indexed by the expression ID of their last argument, so that their cost can be charged before
     * they run. cel-java reports a call only after it has returned.
     */
    private final @Nullable CelExpr[] calls;

    Program(CelRuntime runtime, CelAbstractSyntaxTree tree) throws CelEvaluationException {
        executable = runtime.createProgram(tree);
        List<CelExpr> nodes = CelNavigableAst.fromAst(tree).getRoot().allNodes().map(CelNavigableExpr::expr).toList();
        calls = new CelExpr[(int) nodes.stream().mapToLong(CelExpr::id).max().orElse(0) + 1];
        for (CelExpr node : nodes) {
            if (node.getKind() == Kind.CALL) {
                CelExpr.CelCall call = node.call();
                CelExpr last = call.args().isEmpty() ? call.target().orElse(null) : call.args().getLast();
                if (last != null) {
                    calls[(int) last.id()] = node;
                }
            }
        }
    }

    CelRuntime.Program executable() {
        return executable;
    }

    /** Returns an exclusive upper bound for the IDs of subexpressions. */
    int idLimit() {
        return calls.length;
    }

    /** Returns the call that runs right after this subexpression has been evaluated, or null. */
    @Nullable
    CelExpr callAfter(CelExpr argument) {
        return calls[(int) argument.id()];
    }
}
