package io.myriad.cel.admission;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerBuilder;
import org.jspecify.annotations.Nullable;

import io.myriad.api.custom.Structural;
import io.myriad.cel.AuthorizerFunctions;
import io.myriad.cel.Environment;
import io.myriad.cel.PatchTypes;
import io.myriad.cel.SchemaTypes;

/** The variables available to an expression, with their types. Immutable. */
public final class ExpressionScope {
    private final Map<String, CelType> names;
    private final Map<String, CelType> variables;
    /** The types of objects; null if they are dynamically typed. */
    private final @Nullable SchemaTypes schemas;

    private ExpressionScope(Map<String, CelType> names, Map<String, CelType> variables,
            @Nullable SchemaTypes schemas) {
        this.names = names;
        this.variables = variables;
        this.schemas = schemas;
    }

    /** Returns a scope with one dynamically typed variable, such as the {@code claims} of a token. */
    public static ExpressionScope of(String name) {
        return new ExpressionScope(Map.of(name, SimpleType.DYN), Map.of(), null);
    }

    /** Returns the scope of an authenticator's user validation rules, with the variable {@code user}. */
    public static ExpressionScope ofUser() {
        return new ExpressionScope(Map.of("user", AdmissionTypes.USER), Map.of(), null);
    }

    /** Returns the scope of an authorization webhook's match conditions: {@code request} is a SubjectAccessReviewSpec. */
    public static ExpressionScope ofAccessReview() {
        return new ExpressionScope(Map.of("request", AdmissionTypes.ACCESS_REVIEW), Map.of(), null);
    }

    /**
     * Returns the scope of an admission request: {@code object}, {@code oldObject}, {@code request},
     * {@code namespaceObject} and {@code authorizer}.
     *
     * @param parameters whether {@code params} is declared
     */
    public static ExpressionScope ofWrite(boolean parameters) {
        return ofWrite(SimpleType.DYN, parameters ? SimpleType.DYN : null, null);
    }

    /**
     * Returns the scope of an admission request with typed objects, for type checking.
     *
     * @param parameterSchema the schema of {@code params}; null if it is unknown
     */
    static ExpressionScope ofTypedWrite(Structural object, boolean parameters, @Nullable Structural parameterSchema) {
        SchemaTypes schemas = new SchemaTypes(false);
        CelType objectType = Objects.requireNonNullElse(schemas.of(object), SimpleType.DYN);
        CelType parameterType = Objects.requireNonNullElse(
                parameterSchema == null ? null : schemas.of(parameterSchema), SimpleType.DYN);
        return ofWrite(objectType, parameters ? parameterType : null, schemas);
    }

    private static ExpressionScope ofWrite(CelType object, @Nullable CelType parameters,
            @Nullable SchemaTypes schemas) {
        Map<String, CelType> names = new LinkedHashMap<>();
        names.put("object", object);
        names.put("oldObject", object);
        names.put("request", AdmissionTypes.REQUEST);
        names.put("namespaceObject", AdmissionTypes.NAMESPACE);
        names.put("authorizer", AuthorizerFunctions.AUTHORIZER);
        names.put("authorizer.requestResource", AuthorizerFunctions.RESOURCE_CHECK);
        if (parameters != null) {
            names.put("params", parameters);
        }
        return new ExpressionScope(names, Map.of(), schemas);
    }

    /** Returns a copy that declares a policy's {@code variables}, initially without members. */
    public ExpressionScope withVariables() {
        Map<String, CelType> more = new LinkedHashMap<>(names);
        more.put("variables", AdmissionTypes.variables(Map.of()));
        return new ExpressionScope(more, Map.of(), schemas);
    }

    /** Returns a copy with another member of {@code variables}, typed like its expression. */
    public ExpressionScope with(String variable, AdmissionExpression expression) {
        Map<String, CelType> all = new LinkedHashMap<>(variables);
        all.put(variable, schemas == null ? known(expression.type()) : expression.type());
        Map<String, CelType> more = new LinkedHashMap<>(names);
        more.put("variables", AdmissionTypes.variables(all));
        return new ExpressionScope(more, all, schemas);
    }

    /** Returns a copy without {@code authorizer}, for message expressions. */
    public ExpressionScope withoutAuthorizer() {
        Map<String, CelType> fewer = new LinkedHashMap<>(names);
        fewer.remove("authorizer");
        fewer.remove("authorizer.requestResource");
        return new ExpressionScope(fewer, variables, schemas);
    }

    /** Compiles an expression. A compilation error is reported by the result's {@link AdmissionExpression#error}. */
    public AdmissionExpression compile(String expression, ExpressionResult result) {
        return AdmissionExpression.compile(expression, this, result);
    }

    /**
     * Whether an expression contains {@code variable.field} or {@code variable.?field}; false if it does not compile.
     */
    public boolean selects(String expression, String variable, String field) {
        try {
            return CelNavigableAst.fromAst(Environment.check(compiler(null), expression)).getRoot().allNodes()
                    .anyMatch(node -> selects(node.expr(), variable, field));
        } catch (CelValidationException e) {
            return false;
        }
    }

    private static boolean selects(CelExpr node, String variable, String field) {
        CelExpr.CelSelect select = node.selectOrDefault();
        CelExpr.CelCall call = node.callOrDefault();
        return select.field().equals(field) && select.operand().identOrDefault().name().equals(variable)
                || call.function().equals("_?._") && call.args().getFirst().identOrDefault().name().equals(variable)
                        && call.args().getLast().constantOrDefault().equals(CelConstant.ofValue(field));
    }

    /** @param patches the types for a mutation expression; otherwise null */
    CelCompiler compiler(@Nullable PatchTypes patches) {
        CelCompilerBuilder builder = patches == null ? Environment.compiler() : Environment.mutationCompiler();
        names.forEach(builder::addVar);
        CelTypeProvider types = new AdmissionTypes(AdmissionTypes.variables(variables), patches);
        return builder
                .setTypeProvider(
                        schemas == null ? types : new CelTypeProvider.CombinedCelTypeProvider(types, schemas))
                .build();
    }

    /** Returns a variable's type as other expressions see it: structs and opaque types become {@code dyn}. */
    private static CelType known(CelType type) {
        return switch (type) {
            case SimpleType simple -> simple;
            case ListType list -> list.hasElemType() ? ListType.create(known(list.elemType())) : SimpleType.DYN;
            case MapType map -> MapType.create(known(map.keyType()), known(map.valueType()));
            default -> SimpleType.DYN;
        };
    }
}
