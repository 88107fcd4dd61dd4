package io.myriad.api.schema;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.lang.model.element.Modifier;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;

/**
 * Finds field names in Java source that the schema tables do not have. It follows call chains, local variables, loops
 * and lambdas over lists, so that a name must be a field of its parent wherever the parent is known. The source is only
 * parsed: accessors are recognized by their names.
 */
final class FieldNameScanner extends TreeScanner<Void, Void> {
    /** Methods whose arguments are the steps of a path, and that return the value at its end. */
    private static final Set<String> NAVIGATING = Set.of("path", "at", "putObject", "putArray", "withObject",
            "withArray", "withObjectProperty", "withArrayProperty");
    private static final Set<String> TESTING = Set.of("has", "hasNonNull", "putNull");
    /** Methods that maps have too; they count only if the receiver is known to be a node. */
    private static final Set<String> MAP_LIKE = Set.of("get", "put", "set", "remove");
    private static final Set<String> NODE_TYPES = Set.of("JsonNode", "ObjectNode");
    private static final Set<String> TO_ELEMENT = Set.of("first", "item", "addObject");
    private static final Set<String> SAME_POSITION = Set.of("put", "set", "putNull", "valueStream", "filter",
            "deepCopy", "tree", "value", "required");
    private static final Set<String> ITERATING = Set.of("forEach", "items", "filter", "map", "flatMap", "anyMatch",
            "allMatch", "noneMatch");

    /** A name that is not a field of any type, or not of its parent. */
    record Finding(String className, long line, String name) {
        @Override
        public String toString() {
            return className + ".java:" + line + ": \"" + name + "\"";
        }
    }

    /** What a scan found, and how many names it checked. */
    record Result(List<Finding> findings, int checked) {}

    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, String> constants = new HashMap<>();
    private final Set<String> reassigned = new HashSet<>();
    private final Map<String, SchemaPosition> variables = new HashMap<>();
    private final Set<String> nodeVariables = new HashSet<>();
    /** The positions of the method calls that were visited, and of the variables of loops and lambdas. */
    private final Map<Tree, SchemaPosition> known = new HashMap<>();
    private int checked;

    private FieldNameScanner(CompilationUnitTree unit, SourcePositions positions) {
        this.unit = unit;
        this.positions = positions;
    }

    /** A source file with this class name and text. */
    static JavaFileObject source(String className, String text) {
        return SimpleJavaFileObject.forSource(URI.create(className), text);
    }

    static Result scanAll(List<JavaFileObject> sources) throws IOException {
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, null,
                List.of("-proc:none"), null, sources);
        List<Finding> findings = new ArrayList<>();
        int checked = 0;
        for (CompilationUnitTree unit : task.parse()) {
            FieldNameScanner scanner = new FieldNameScanner(unit, Trees.instance(task).getSourcePositions());
            scanner.collectDeclarations();
            scanner.scan(unit, null);
            findings.addAll(scanner.findings);
            checked += scanner.checked;
        }
        return new Result(findings, checked);
    }

    private void collectDeclarations() {
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitVariable(VariableTree variable, Void unused) {
                if (variable.getModifiers().getFlags().contains(Modifier.STATIC)
                        && variable.getInitializer() instanceof LiteralTree literal
                        && literal.getValue() instanceof String text) {
                    constants.put(variable.getName().toString(), text);
                }
                return super.visitVariable(variable, null);
            }

            @Override
            public Void visitAssignment(AssignmentTree assignment, Void unused) {
                reassigned.add(assignment.getVariable().toString());
                return super.visitAssignment(assignment, null);
            }
        }.scan(unit, null);
    }

    @Override
    public Void visitMethod(MethodTree method, Void unused) {
        variables.clear();
        nodeVariables.clear();
        return super.visitMethod(method, null);
    }

    @Override
    public Void visitVariable(VariableTree variable, Void unused) {
        super.visitVariable(variable, null);
        String name = variable.getName().toString();
        variables.put(name, reassigned.contains(name)
                ? SchemaPosition.UNKNOWN
                : position(variable.getInitializer() == null ? variable : variable.getInitializer()));
        if (NODE_TYPES.contains(String.valueOf(variable.getType()))) {
            nodeVariables.add(name);
        } else {
            nodeVariables.remove(name);
        }
        return null;
    }

    @Override
    public Void visitEnhancedForLoop(EnhancedForLoopTree loop, Void unused) {
        scan(loop.getExpression(), null);
        known.put(loop.getVariable(), position(loop.getExpression()).element());
        scan(loop.getVariable(), null);
        return scan(loop.getStatement(), null);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
        if (!(call.getMethodSelect() instanceof MemberSelectTree select)) {
            return super.visitMethodInvocation(call, null);
        }
        scan(select.getExpression(), null);
        String method = select.getIdentifier().toString();
        SchemaPosition receiver = position(select.getExpression());
        List<? extends ExpressionTree> arguments = call.getArguments();
        if (ITERATING.contains(method) && !arguments.isEmpty()
                && arguments.getLast() instanceof LambdaExpressionTree lambda && lambda.getParameters().size() == 1) {
            known.put(lambda.getParameters().getFirst(), receiver.element());
        }
        scan(arguments, null);
        known.put(call, check(select.getExpression(), method, arguments));
        return null;
    }

    /** Checks the names in a call, and returns the position of its result. */
    private SchemaPosition check(ExpressionTree target, String method, List<? extends ExpressionTree> arguments) {
        SchemaPosition receiver = position(target);
        if (NAVIGATING.contains(method)) {
            return follow(receiver, arguments);
        }
        if (isStatic(target, "FieldPath") && method.equals("of")) {
            return follow(SchemaPosition.UNKNOWN, arguments);
        }
        if (isStatic(target, "ObjectView") && method.equals("of") && arguments.size() == 1) {
            return position(arguments.getFirst());
        }
        if (method.equals("uniqueBy")) {
            follow(receiver.element(), arguments);
        } else if (!arguments.isEmpty()
                && (TESTING.contains(method) || (MAP_LIKE.contains(method) && isNode(target)))) {
            SchemaPosition child = follow(receiver, arguments.subList(0, 1));
            if (method.equals("get")) {
                return child;
            }
        }
        if (TO_ELEMENT.contains(method)) {
            return receiver.element();
        }
        return SAME_POSITION.contains(method) ? receiver : SchemaPosition.UNKNOWN;
    }

    private static boolean isStatic(ExpressionTree target, String className) {
        return target instanceof IdentifierTree identifier && identifier.getName().contentEquals(className);
    }

    private boolean isNode(ExpressionTree expression) {
        if (expression instanceof MethodInvocationTree call
                && call.getMethodSelect() instanceof MemberSelectTree select) {
            String method = select.getIdentifier().toString();
            return NAVIGATING.contains(method) || method.equals("addObject") || method.equals("objectNode")
                    || (MAP_LIKE.contains(method) && isNode(select.getExpression()));
        }
        return position(expression).isKnown()
                || (expression instanceof IdentifierTree name && nodeVariables.contains(name.getName().toString()));
    }

    private SchemaPosition follow(SchemaPosition start, List<? extends ExpressionTree> steps) {
        SchemaPosition position = start;
        for (ExpressionTree step : steps) {
            Object value = switch (step) {
                case LiteralTree literal -> literal.getValue();
                case IdentifierTree name -> constants.get(name.getName().toString());
                default -> null;
            };
            if (value instanceof String text) {
                boolean pointer = text.startsWith("/");
                for (String name : pointer ? text.substring(1).split("/", -1) : new String[]{text}) {
                    position = name.matches("\\d+") ? position.element() : step(position, name, step);
                }
            } else {
                position = value instanceof Integer ? position.element() : SchemaPosition.UNKNOWN;
            }
        }
        return position;
    }

    private SchemaPosition step(SchemaPosition parent, String name, Tree source) {
        checked++;
        if (!parent.allows(name)) {
            findings.add(new Finding(unit.getSourceFile().toUri().toString(),
                    unit.getLineMap().getLineNumber(positions.getStartPosition(unit, source)), name));
        }
        return parent.field(name);
    }

    private SchemaPosition position(Tree tree) {
        return switch (tree) {
            case ParenthesizedTree parenthesized -> position(parenthesized.getExpression());
            case TypeCastTree cast -> position(cast.getExpression());
            case IdentifierTree name -> variables.getOrDefault(name.getName().toString(), SchemaPosition.UNKNOWN);
            default -> Objects.requireNonNullElse(known.get(tree), SchemaPosition.UNKNOWN);
        };
    }
}
