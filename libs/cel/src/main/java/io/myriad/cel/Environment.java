package io.myriad.cel;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelErrorCode;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerBuilder;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.extensions.CelExtensions;
import dev.cel.extensions.CelListsExtensions;
import dev.cel.extensions.CelStringExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeBuilder;
import dev.cel.runtime.CelRuntimeFactory;
import dev.cel.validator.CelValidatorFactory;
import dev.cel.validator.validators.DurationLiteralValidator;
import dev.cel.validator.validators.HomogeneousLiteralValidator;
import dev.cel.validator.validators.TimestampLiteralValidator;

import static dev.cel.extensions.CelListsExtensions.Function.DISTINCT;
import static dev.cel.extensions.CelListsExtensions.Function.REVERSE;
import static dev.cel.extensions.CelListsExtensions.Function.SLICE;
import static dev.cel.extensions.CelListsExtensions.Function.SORT;
import static dev.cel.extensions.CelStringExtensions.Function.CHAR_AT;
import static dev.cel.extensions.CelStringExtensions.Function.INDEX_OF;
import static dev.cel.extensions.CelStringExtensions.Function.LAST_INDEX_OF;
import static dev.cel.extensions.CelStringExtensions.Function.LOWER_ASCII;
import static dev.cel.extensions.CelStringExtensions.Function.QUOTE;
import static dev.cel.extensions.CelStringExtensions.Function.SPLIT;
import static dev.cel.extensions.CelStringExtensions.Function.SUBSTRING;
import static dev.cel.extensions.CelStringExtensions.Function.TRIM;
import static dev.cel.extensions.CelStringExtensions.Function.UPPER_ASCII;

/**
 * The CEL environment of Kubernetes 1.37: its function libraries and the validation of literals. All expressions are
 * compiled and evaluated in it, so that an expression accepted in one place is accepted everywhere.
 */
public final class Environment {
    /** The starts of the library's messages for a missing attribute that say what is missing. */
    private static final Pattern DESCRIBED_ATTRIBUTE = Pattern
            .compile("key '|field '|No such attribute|Error resolving field");
    static final CelOptions OPTIONS = CelOptions.current().evaluateCanonicalTypesToNativeValues(true)
            .enableHeterogeneousNumericComparisons(true).build();
    /**
     * Version 2 of the strings extension, which has no {@code reverse}. Its other functions are in
     * {@link GrowingFunctions}.
     */
    private static final CelStringExtensions STRINGS = CelExtensions.strings(CHAR_AT, INDEX_OF, LAST_INDEX_OF,
            LOWER_ASCII, QUOTE, SPLIT, SUBSTRING, TRIM, UPPER_ASCII);
    private static final CelStringExtensions REVERSE_STRING = CelExtensions
            .strings(CelStringExtensions.Function.REVERSE);
    private static final CelListsExtensions LISTS = CelExtensions.lists(SLICE, DISTINCT, REVERSE, SORT);
    private static final CelRuntime RUNTIME = runtime(OPTIONS).build();
    private static final CelRuntime MUTATION_RUNTIME = runtime(OPTIONS.toBuilder().enableCelValue(true).build())
            .setValueProvider(new PatchValues()).build();

    private Environment() {}

    private static CelRuntimeBuilder runtime(CelOptions options) {
        return CelRuntimeFactory.standardCelRuntimeBuilder().setOptions(options)
                .setStandardEnvironmentEnabled(false).setStandardFunctions(StandardFunctions.unchanged())
                .addFunctionBindings(StandardFunctions.replacements())
                .addLibraries(STRINGS, CelExtensions.sets(OPTIONS),
                        CelExtensions.optional(), LISTS, CelExtensions.comprehensions(), REVERSE_STRING,
                        CelExtensions.encoders(OPTIONS), CelExtensions.math(OPTIONS))
                .addFunctionBindings(KubernetesFunctions.bindings())
                .addFunctionBindings(AuthorizerFunctions.bindings())
                .addFunctionBindings(PatchFunctions.bindings());
    }

    /** Returns a compiler without variable declarations. */
    public static CelCompilerBuilder compiler() {
        return CelCompilerFactory.standardCelCompilerBuilder().setOptions(OPTIONS)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS).addMacros(SortBy.MACRO)
                .addLibraries(STRINGS, CelExtensions.sets(OPTIONS),
                        CelExtensions.optional(), LISTS, CelExtensions.comprehensions())
                .addFunctionDeclarations(KubernetesFunctions.declarations())
                .addFunctionDeclarations(AuthorizerFunctions.declarations());
    }

    /**
     * Returns the compiler for stored rules. It also has functions that earlier versions of Myriad accepted beyond
     * Kubernetes' environment, so that objects of such definitions can still be written.
     */
    public static CelCompilerBuilder storedRuleCompiler() {
        return compiler().addLibraries(REVERSE_STRING, CelExtensions.encoders(OPTIONS), CelExtensions.math(OPTIONS),
                CelExtensions.bindings());
    }

    /** Returns the compiler for mutation expressions. */
    public static CelCompilerBuilder mutationCompiler() {
        return compiler().addFunctionDeclarations(PatchFunctions.declarations());
    }

    /** Parses an expression and checks its types. */
    public static CelAbstractSyntaxTree checkTypes(CelCompiler compiler, String expression)
            throws CelValidationException {
        CelAbstractSyntaxTree parsed = compiler.parse(expression).getAst();
        if (TypeSize.isTooLarge(parsed.getExpr())) {
            throw new CelValidationException(parsed.getSource(), List.of(CelIssue.formatError(1, 0,
                    "expression is too complex: a type has more than " + TypeSize.MAX_PARTS + " parts")));
        }
        return compiler.check(parsed).getAst();
    }

    /** Parses an expression and checks its types and literals. */
    public static CelAbstractSyntaxTree check(CelCompiler compiler, String expression) throws CelValidationException {
        CelAbstractSyntaxTree tree = checkTypes(compiler, expression);
        CelValidationResult literals = CelValidatorFactory.standardCelValidatorBuilder(compiler, RUNTIME)
                .addAstValidators(List.of(DurationLiteralValidator.INSTANCE, TimestampLiteralValidator.INSTANCE,
                        HomogeneousLiteralValidator.newInstance("format"),
                        new CallRules()))
                .build().validate(tree);
        return literals.getAst();
    }

    public static Program program(CelAbstractSyntaxTree tree) throws CelEvaluationException {
        return new Program(RUNTIME, tree);
    }

    /** Creates the program of a mutation expression. */
    public static Program mutationProgram(CelAbstractSyntaxTree tree) throws CelEvaluationException {
        return new Program(MUTATION_RUNTIME, tree);
    }

    /**
     * Evaluates a program.
     *
     * @throws CostBudget.ExceededException if it exceeds the per-call limit or the remaining budget
     */
    public static Object evaluate(Program program, Map<String, Object> variables, CostBudget budget)
            throws CelEvaluationException {
        long limit = budget.nextCallLimit();
        WorkTracker work = new WorkTracker(budget.nextCallStepLimit());
        CostTracker tracker = new CostTracker(program, limit, work);
        try {
            Object result = ScopedValue.where(WorkTracker.CURRENT, work)
                    .call(() -> program.executable().trace(variables, tracker));
            work.traverse(result, 1);
            if (tracker.cost() > limit) { // || and && can absorb the exception of one operand
                throw new CostBudget.ExceededException();
            }
            return result;
        } catch (CelEvaluationException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof CostBudget.ExceededException exceeded) {
                    throw exceeded;
                }
            }
            throw e;
        } finally {
            budget.spend(tracker.cost(), work.steps());
        }
    }

    /** Like {@link #evaluate}, but reports any failure as an IllegalStateException with the message for a client. */
    public static Object evaluateOrFail(Program program, Map<String, Object> variables, CostBudget budget) {
        try {
            return evaluate(program, variables, budget);
        } catch (CostBudget.ExceededException e) {
            throw new IllegalStateException(budget.isSpent()
                    ? "validation failed due to running out of cost budget, no further validation rules will be run"
                    : e.getMessage(), e);
        } catch (CelEvaluationException e) {
            throw new IllegalStateException(reason(e), e);
        }
    }

    /** Returns the message of an evaluation error, translated to cel-go's wording where that is known. */
    public static String reason(CelEvaluationException failure) {
        if (failure.getCause() instanceof IllegalStateException cause) {
            return String.valueOf(cause.getMessage());
        }
        String bare = String.valueOf(failure.getMessage())
                .replaceFirst("^evaluation error(?: at <input>:\\d+)?: ", "");
        // For an index that a map lacks, the library's message is only the key.
        if (failure.getErrorCode() == CelErrorCode.ATTRIBUTE_NOT_FOUND
                && !DESCRIBED_ATTRIBUTE.matcher(bare).lookingAt()) {
            return "no such key: " + bare;
        }
        return bare.equals("/ by zero")
                ? "division by zero"
                : bare.replaceFirst("^key '(.*)' is not present in map\\.$", "no such key: $1");
    }
}
