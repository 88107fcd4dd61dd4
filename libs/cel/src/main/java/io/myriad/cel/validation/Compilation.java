package io.myriad.cel.validation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerBuilder;
import dev.cel.runtime.CelEvaluationException;

import io.myriad.api.custom.Structural;
import io.myriad.cel.CostEstimate;
import io.myriad.cel.Environment;
import io.myriad.cel.SchemaTypes;

/** Compiles the rules of one schema. */
final class Compilation {
    private final Structural schema;

    Compilation(Structural schema) {
        this.schema = schema;
    }

    /** Compiles the rules of a CustomResourceDefinition that is being created or updated. */
    List<CompiledRule> run() {
        return run(false);
    }

    /**
     * Compiles the rules of a stored CustomResourceDefinition, which an earlier, more permissive version may have
     * accepted.
     */
    List<CompiledRule> runStored() {
        return run(true);
    }

    private List<CompiledRule> run(boolean stored) {
        List<CompiledRule> rules = new ArrayList<>(schema.rules().size());
        SchemaTypes types = new SchemaTypes(false);
        CelType self = types.of(schema);
        Map<Boolean, CelCompiler> compilers = new HashMap<>();
        for (Structural.Rule rule : schema.rules()) {
            CompiledRule compiled = self == null
                    ? failed(rule, "rules need a schema with a type")
                    : compile(rule, compilers.computeIfAbsent(optionalOldSelf(rule),
                            optional -> compiler(Environment.compiler(), types, self, optional)));
            rules.add(stored && !compiled.error().isEmpty() ? compileStored(rule, compiled) : compiled);
        }
        return List.copyOf(rules);
    }

    private static boolean optionalOldSelf(Structural.Rule rule) {
        return Boolean.TRUE.equals(rule.optionalOldSelf());
    }

    private CompiledRule compileStored(Structural.Rule rule, CompiledRule refused) {
        SchemaTypes types = new SchemaTypes(true);
        CelType self = Objects.requireNonNullElse(types.of(schema), SimpleType.DYN);
        try {
            CelCompiler compiler = compiler(Environment.storedRuleCompiler(), types, self, optionalOldSelf(rule));
            CelAbstractSyntaxTree tree = Environment.checkTypes(compiler, rule.expression());
            CompiledRule compiled = new CompiledRule(rule, Environment.program(tree), usesOldSelf(tree), null, "", "",
                    0, 0);
            return rule.messageExpression().isEmpty() ? compiled : withMessage(compiled, compiler);
        } catch (CelValidationException | CelEvaluationException e) {
            return refused;
        }
    }

    private static boolean usesOldSelf(CelAbstractSyntaxTree tree) {
        return tree.getReferenceMap().values().stream().anyMatch(reference -> reference.name().equals("oldSelf"));
    }

    private static CelCompiler compiler(CelCompilerBuilder environment, SchemaTypes types, CelType self,
            boolean optionalOldSelf) {
        return environment.setTypeProvider(types).addVar("self", self)
                .addVar("oldSelf", optionalOldSelf ? OptionalType.create(self) : self).build();
    }

    private CompiledRule compile(Structural.Rule rule, CelCompiler compiler) {
        try {
            CelAbstractSyntaxTree tree = Environment.check(compiler, rule.expression());
            CelType result = tree.getResultType();
            if (!result.equals(SimpleType.BOOL)) {
                return failed(rule, "cel expression must evaluate to a bool");
            }
            CompiledRule compiled = new CompiledRule(rule, Environment.program(tree), usesOldSelf(tree), null, "", "",
                    CostEstimate.of(tree, schema), 0);
            return rule.messageExpression().isEmpty() ? compiled : withMessage(compiled, compiler);
        } catch (CelValidationException | CelEvaluationException e) {
            return failed(rule, "compilation failed: " + e.getMessage());
        }
    }

    private CompiledRule withMessage(CompiledRule compiled, CelCompiler compiler) {
        try {
            CelAbstractSyntaxTree tree = Environment.check(compiler, compiled.rule().messageExpression());
            return tree.getResultType().equals(SimpleType.STRING)
                    ? compiled.withMessage(Environment.program(tree), "", CostEstimate.of(tree, schema))
                    : compiled.withMessage(null, "messageExpression must evaluate to a string", 0);
        } catch (CelValidationException | CelEvaluationException e) {
            return compiled.withMessage(null, "messageExpression compilation failed: " + e.getMessage(), 0);
        }
    }

    private static CompiledRule failed(Structural.Rule rule, String error) {
        return new CompiledRule(rule, null, false, null, error, "", 0, 0);
    }
}
