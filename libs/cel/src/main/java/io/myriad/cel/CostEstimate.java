package io.myriad.cel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import org.jspecify.annotations.Nullable;

import io.myriad.api.custom.Structural;

/**
 * Estimates the maximum cost of an expression, in upstream's cost units, to decide whether a CustomResourceDefinition
 * may contain it. An instance estimates one expression.
 */
public final class CostEstimate {
    /** The estimated sizes of the keys and values in a list or map. */
    private record Elements(boolean inList, EstimateRange keys, EstimateRange values) {}

    /** A variable of a comprehension. */
    private record Local(List<String> path, @Nullable EstimateRange size, @Nullable Elements elements) {}

    /** Provides size limits for the input values of an expression. */
    interface Sizes {
        /**
         * Returns the range of a value's element or character count, or null if it is unknown.
         *
         * @param path a variable followed by field names, {@code @items}, {@code @keys} or {@code @values}
         */
        @Nullable
        EstimateRange at(List<String> path);
    }

    private final CelAbstractSyntaxTree tree;
    private final Sizes declared;
    private final Map<Long, EstimateRange> sizes = new HashMap<>();
    private final Map<Long, Elements> elements = new HashMap<>();
    private final Map<Long, List<String>> paths = new HashMap<>();
    private final Map<String, Deque<Local>> locals = new HashMap<>();

    private CostEstimate(CelAbstractSyntaxTree tree, Sizes declared) {
        this.tree = tree;
        this.declared = declared;
    }

    /** Estimates the maximum cost of one evaluation, with input sizes taken from a schema. */
    public static double of(CelAbstractSyntaxTree tree, Structural schema) {
        return of(tree, path -> SchemaSizes.at(schema, path.subList(1, path.size())));
    }

    /** Estimates the maximum cost of one evaluation. */
    static double of(CelAbstractSyntaxTree tree, Sizes declared) {
        return new CostEstimate(tree, declared).cost(tree.getExpr()).max();
    }

    private EstimateRange cost(CelExpr node) {
        return switch (node.getKind()) {
            case IDENT -> {
                Local local = local(node.ident().name());
                paths.put(node.id(), local == null ? List.of(node.ident().name()) : local.path);
                yield EstimateRange.of(1);
            }
            case SELECT -> select(node);
            case CALL -> call(node);
            case LIST -> list(node);
            case MAP -> map(node);
            case STRUCT -> {
                EstimateRange sum = EstimateRange.of(CostTracker.STRUCTURE);
                for (CelExpr.CelStruct.Entry entry : node.struct().entries()) {
                    sum = sum.plus(cost(entry.value()));
                }
                yield sum;
            }
            case COMPREHENSION -> isBinding(node.comprehension()) ? binding(node) : comprehension(node);
            default -> EstimateRange.NONE;
        };
    }

    private EstimateRange select(CelExpr node) {
        CelExpr operand = node.select().operand();
        EstimateRange cost = cost(operand);
        if (node.select().testOnly()) {
            return cost;
        }
        paths.put(node.id(), below(path(operand), node.select().field()));
        return switch (type(operand).kind()) {
            case MAP, STRUCT, TYPE_PARAM -> cost.plus(EstimateRange.of(1));
            default -> cost;
        };
    }

    private EstimateRange list(CelExpr node) {
        EstimateRange cost = EstimateRange.of(CostTracker.LIST);
        EstimateRange values = null;
        for (CelExpr element : node.list().elements()) {
            cost = cost.plus(cost(element));
            values = values == null ? size(element) : values.or(size(element));
        }
        elements.put(node.id(), new Elements(true, EstimateRange.of(1), values == null ? EstimateRange.NONE : values));
        return cost;
    }

    private EstimateRange map(CelExpr node) {
        EstimateRange cost = EstimateRange.of(CostTracker.MAP);
        EstimateRange keys = null;
        EstimateRange values = null;
        for (CelExpr.CelMap.Entry entry : node.map().entries()) {
            cost = cost.plus(cost(entry.key())).plus(cost(entry.value()));
            keys = keys == null ? size(entry.key()) : keys.or(size(entry.key()));
            values = values == null ? size(entry.value()) : values.or(size(entry.value()));
        }
        elements.put(node.id(), new Elements(false, keys == null ? EstimateRange.NONE : keys,
                values == null ? EstimateRange.NONE : values));
        return cost;
    }

    /** Whether a comprehension only binds a variable, as {@code cel.bind} does. */
    private static boolean isBinding(CelExpr.CelComprehension loop) {
        return loop.iterRange().getKind() == Kind.LIST && loop.iterRange().list().elements().isEmpty()
                && loop.loopCondition().getKind() == Kind.CONSTANT
                && loop.loopCondition().constant().getKind() == CelConstant.Kind.BOOLEAN_VALUE
                && !loop.loopCondition().constant().booleanValue();
    }

    private EstimateRange binding(CelExpr node) {
        CelExpr.CelComprehension loop = node.comprehension();
        EstimateRange cost = cost(loop.iterRange()).plus(cost(loop.accuInit()));
        push(loop.accuVar(), new Local(path(loop.accuInit()), known(loop.accuInit()), elements(loop.accuInit())));
        cost = cost.plus(cost(loop.result()));
        pop(loop.accuVar());
        copy(loop.result(), node);
        return cost;
    }

    private EstimateRange comprehension(CelExpr node) {
        CelExpr.CelComprehension loop = node.comprehension();
        CelExpr range = loop.iterRange();
        EstimateRange cost = cost(range).plus(cost(loop.accuInit()));
        push(loop.accuVar(), new Local(path(loop.accuInit()), known(loop.accuInit()), elements(loop.accuInit())));
        Elements inside = elements(range);
        boolean inList = inside != null ? inside.inList : type(range).kind() == CelKind.LIST;
        EstimateRange keys = inside == null ? null : inside.keys;
        EstimateRange values = inside == null ? null : inside.values;
        Local key = new Local(below(path(range), inList ? "@indices" : "@keys"), keys, null);
        Local value = new Local(below(path(range), inList ? "@items" : "@values"), values, null);
        boolean two = !loop.iterVar2().isEmpty();
        push(loop.iterVar(), two || !inList ? key : value);
        if (two) {
            push(loop.iterVar2(), value);
        }
        EstimateRange step = cost(loop.loopCondition()).plus(cost(loop.loopStep()));
        pop(loop.iterVar());
        if (two) {
            pop(loop.iterVar2());
        }
        cost = cost.plus(cost(loop.result()));
        pop(loop.accuVar());
        EstimateRange count = size(range);
        switch (loop.accuInit().getKind()) {
            case CONSTANT -> sizes.put(node.id(), size(loop.accuInit()));
            case LIST, MAP -> {
                sizes.put(node.id(), count);
                Elements made = elements(loop.loopStep());
                if (made != null) {
                    elements.put(node.id(), made);
                }
            }
            default -> {
                // The size of the result is unknown.
            }
        }
        return cost.plus(count.times(step));
    }

    private EstimateRange call(CelExpr node) {
        CelExpr.CelCall call = node.call();
        List<EstimateRange> costs = new ArrayList<>();
        EstimateRange sum = EstimateRange.NONE;
        for (CelExpr argument : call.args()) {
            EstimateRange cost = cost(argument);
            costs.add(cost);
            sum = sum.plus(cost);
        }
        if (call.target().isPresent()) {
            sum = sum.plus(cost(call.target().get()));
        }
        List<String> overloads = tree.getReference(node.id()).map(CelReference::overloadIds).map(List::copyOf)
                .orElse(List.of());
        switch (call.function()) {
            case "dyn" -> {
                copy(call.args().getFirst(), node);
                return sum.plus(EstimateRange.of(1));
            }
            case "_&&_", "_||_" -> {
                return new EstimateRange(costs.getFirst().min(), sum.max());
            }
            case "_?_:_" -> {
                CelExpr yes = call.args().get(1);
                CelExpr no = call.args().get(2);
                sizes.put(node.id(), size(yes).or(size(no)));
                join(elements(yes), elements(no), node);
                return costs.getFirst().plus(costs.get(1).or(costs.get(2)));
            }
            case "_[_]" -> {
                CelExpr container = call.args().getFirst();
                boolean inList = overloads.contains("index_list");
                paths.put(node.id(), below(path(container), inList ? "@items" : "@values"));
                Elements inside = elements(container);
                if (inside != null) {
                    sizes.put(node.id(), inside.values);
                }
                return sum.plus(EstimateRange.of(1));
            }
            case "_+_" -> {
                return sum.plus(sum(node, overloads));
            }
            default -> {
                CallCosts.Estimate estimate = CallCosts.estimate(call.function(), overloads, arguments(call));
                if (estimate.result() != null) {
                    sizes.put(node.id(), estimate.result());
                }
                return sum.plus(estimate.cost());
            }
        }
    }

    private EstimateRange sum(CelExpr node, List<String> overloads) {
        CelExpr one = node.call().args().get(0);
        CelExpr other = node.call().args().get(1);
        boolean texts = overloads.contains("add_string") || overloads.contains("add_bytes");
        if (!texts && !overloads.contains("add_list")) {
            return EstimateRange.of(1);
        }
        EstimateRange size = size(one).plus(size(other));
        sizes.put(node.id(), size);
        join(elements(one), elements(other), node);
        return texts ? size.times(CostTracker.TRAVERSAL) : EstimateRange.of(1);
    }

    /** Returns the arguments of a call, preceded by its target if it has one. */
    private List<CallCosts.Argument> arguments(CelExpr.CelCall call) {
        List<CelExpr> all = new ArrayList<>();
        call.target().ifPresent(all::add);
        all.addAll(call.args());
        List<CallCosts.Argument> arguments = new ArrayList<>(all.size());
        for (CelExpr argument : all) {
            List<String> path = path(argument);
            EstimateRange element = path.isEmpty() || isAccumulator(path.getFirst())
                    ? null
                    : declared.at(below(path, "@items"));
            arguments.add(new CallCosts.Argument(type(argument), size(argument),
                    element == null ? EstimateRange.UNKNOWN : element, literal(argument)));
        }
        return arguments;
    }

    private static @Nullable Long literal(CelExpr node) {
        return node.getKind() == Kind.CONSTANT && node.constant().getKind() == CelConstant.Kind.INT64_VALUE
                ? node.constant().int64Value()
                : null;
    }

    private void join(@Nullable Elements one, @Nullable Elements other, CelExpr into) {
        if (one != null && other != null) {
            elements.put(into.id(), new Elements(one.inList, one.keys.or(other.keys), one.values.or(other.values)));
        }
    }

    private void copy(CelExpr from, CelExpr to) {
        EstimateRange size = known(from);
        if (size != null) {
            sizes.put(to.id(), size);
        }
        Elements inside = elements(from);
        if (inside != null) {
            elements.put(to.id(), inside);
        }
    }

    private CelType type(CelExpr node) {
        return tree.getType(node.id()).orElse(SimpleType.DYN);
    }

    private void push(String name, Local local) {
        locals.computeIfAbsent(name, first -> new ArrayDeque<>()).push(local);
    }

    private void pop(String name) {
        Optional.ofNullable(locals.get(name)).ifPresent(Deque::pop);
    }

    private @Nullable Local local(String name) {
        Deque<Local> known = locals.get(name);
        return known == null ? null : known.peek();
    }

    static boolean isAccumulator(String name) {
        return name.equals("__result__") || name.equals("@result");
    }

    private List<String> path(CelExpr node) {
        Local local = node.getKind() == Kind.IDENT ? local(node.ident().name()) : null;
        return local != null ? local.path : paths.getOrDefault(node.id(), List.of());
    }

    private static List<String> below(List<String> path, String step) {
        List<String> longer = new ArrayList<>(path);
        longer.add(step);
        return longer;
    }

    private EstimateRange size(CelExpr node) {
        EstimateRange known = known(node);
        return known == null ? EstimateRange.UNKNOWN : known;
    }

    /**
     * Returns the size of a value from an earlier estimate, its literal, its schema or its type; null if it is unknown.
     */
    private @Nullable EstimateRange known(CelExpr node) {
        EstimateRange computed = sizes.get(node.id());
        if (computed != null) {
            return computed;
        }
        switch (node.getKind()) {
            case CONSTANT -> {
                return EstimateRange.of(switch (node.constant().getKind()) {
                    case STRING_VALUE -> node.constant().stringValue().codePointCount(0,
                            node.constant().stringValue().length());
                    case BYTES_VALUE -> node.constant().bytesValue().size();
                    default -> 1;
                });
            }
            case LIST -> {
                return EstimateRange.of(node.list().elements().size());
            }
            case MAP -> {
                return EstimateRange.of(node.map().entries().size());
            }
            default -> {
                // Fall back to the schema and the type below.
            }
        }
        List<String> path = path(node);
        EstimateRange limit = path.isEmpty() ? null : declared.at(path);
        if (limit != null) {
            return limit;
        }
        if (isScalar(type(node))) {
            return EstimateRange.of(1);
        }
        Local local = node.getKind() == Kind.IDENT ? local(node.ident().name()) : null;
        return local == null ? null : local.size;
    }

    private static boolean isScalar(CelType type) {
        return switch (type.kind()) {
            case BOOL, DOUBLE, DURATION, INT, TIMESTAMP, UINT -> true;
            default -> type instanceof OptionalType && isScalar(type.parameters().getFirst());
        };
    }

    private @Nullable Elements elements(CelExpr node) {
        Elements known = elements.get(node.id());
        Local local = node.getKind() == Kind.IDENT ? local(node.ident().name()) : null;
        return known != null || local == null ? known : local.elements;
    }
}
