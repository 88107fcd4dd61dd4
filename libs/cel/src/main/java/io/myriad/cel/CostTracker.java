package io.myriad.cel;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.cel.common.ast.CelExpr;
import dev.cel.common.values.CelByteString;
import dev.cel.runtime.CelEvaluationListener;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the runtime cost of an evaluation and stops it at its limit. The cost of a call depends on the size of its
 * arguments, with upstream's units and factors. An instance tracks one evaluation.
 */
final class CostTracker implements CelEvaluationListener {
    static final double TRAVERSAL = 0.1;
    static final double PATTERN = 0.25;
    static final long LIST = 10;
    static final long MAP = 30;
    static final long STRUCTURE = 40;
    /** The cost of an authorization check. The per-call limit allows two per expression. */
    static final long AUTHORIZATION = 350_000;
    /** Concatenating two lists costs one unit if either has fewer elements than this. */
    private static final long SMALL_LIST = 1_000;

    private final Program program;
    private final long limit;
    private final WorkTracker work;
    private final @Nullable Object[] values;
    private long cost;
    /** The call that has been charged and has not returned yet. */
    private @Nullable CelExpr pending;

    CostTracker(Program program, long limit, WorkTracker work) {
        this.program = program;
        this.limit = limit;
        this.work = work;
        this.values = new Object[program.idLimit()];
    }

    long cost() {
        return cost;
    }

    @Override
    public void callback(CelExpr expression, @Nullable Object value) {
        boolean charged = pending != null && pending.id() == expression.id();
        if (pending != null && !charged) {
            work.failed();
        }
        pending = null;
        work.evaluated(expression, value);
        charge(switch (expression.getKind()) {
            case IDENT -> 1;
            case SELECT -> expression.select().testOnly() ? 0 : 1;
            case LIST -> LIST;
            case MAP -> MAP;
            case STRUCT -> STRUCTURE;
            case CALL -> (charged ? 0 : call(expression.call())) + result(expression.call(), value);
            default -> 0;
        });
        values[(int) expression.id()] = value;
        CelExpr next = program.callAfter(expression);
        if (next != null) {
            CelExpr.CelCall call = next.call();
            work.calling(call, index -> argument(call, index));
            charge(call(call));
            pending = next;
        }
    }

    private void charge(long more) {
        cost += more;
        if (cost > limit) {
            throw new CostBudget.ExceededException();
        }
    }

    private @Nullable Object argument(CelExpr.CelCall call, int index) {
        boolean member = call.target().isPresent();
        if (member && index == 0) {
            return values[(int) call.target().get().id()];
        }
        int at = member ? index - 1 : index;
        return at < call.args().size() ? values[(int) call.args().get(at).id()] : null;
    }

    /** Returns the part of a call's cost that depends on its result. {@link GrowingFunctions} limits those results. */
    private static long result(CelExpr.CelCall call, @Nullable Object result) {
        return switch (call.function()) {
            case "join" -> scaled(size(result), 2 * TRAVERSAL);
            case "slice", "lists.range", "reverse", "flatten" -> size(result);
            default -> 0;
        };
    }

    /** Returns the part of a call's cost that is charged before the call runs. */
    private long call(CelExpr.CelCall call) {
        return switch (call.function()) {
            case "_&&_", "_||_", "_?_:_", "join" -> 0;
            case "check" -> AUTHORIZATION;
            case "fieldSelector", "labelSelector" -> (long) selector(EstimateRange.of(size(argument(call, 1)))).max();
            case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf", "includes" ->
                Math.max(1, traversal(argument(call, 0)));
            case "url", "isURL", "jsonpatch.escapeKey", "lowerAscii", "upperAscii", "substring", "trim", "cidr", "isIP",
                    "isCIDR", "quantity",
                    "isQuantity", "semver", "isSemver", "strings.quote", "bytes" ->
                scaled(size(argument(call, 0)), TRAVERSAL);
            case "ip", "string", "format" -> Math.max(1, scaled(size(argument(call, 0)), TRAVERSAL));
            case "startsWith", "endsWith" -> scaled(size(argument(call, 1)), TRAVERSAL);
            case "replace", "split", "ip.isCanonical" -> scaled(size(argument(call, 0)), 2 * TRAVERSAL);
            case "find", "findAll", "matches" -> pattern(argument(call, 0), size(argument(call, 1)));
            case "validate" ->
                argument(call, 0) instanceof NamedFormat format
                        ? pattern(argument(call, 1), format.patternLength())
                        : 1;
            case "contains" -> scaled(size(argument(call, 0)), TRAVERSAL) * scaled(size(argument(call, 1)), TRAVERSAL);
            case "@in" -> argument(call, 1) instanceof Collection<?> list ? list.size() : 1;
            case "_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_" ->
                scaled(Math.min(size(argument(call, 0)), size(argument(call, 1))), TRAVERSAL);
            case "_+_" -> sum(argument(call, 0), argument(call, 1));
            case "sets.contains", "sets.intersects" -> 1 + size(argument(call, 0)) * size(argument(call, 1));
            case "sets.equivalent" -> 1 + 2 * size(argument(call, 0)) * size(argument(call, 1));
            case "slice", "lists.range", "reverse", "flatten" -> 1 + LIST;
            case "distinct", "sort", SortBy.FUNCTION -> {
                long size = size(argument(call, 0));
                yield 1 + LIST + 2 * size * size;
            }
            default -> 1;
        };
    }

    /** Returns the cost of parsing a selector, assuming at least two characters per requirement. */
    static EstimateRange selector(EstimateRange length) {
        return EstimateRange.of(LIST).plus(length.times(TRAVERSAL)).plus(length.times(0.5).times(LIST + STRUCTURE));
    }

    private static long sum(@Nullable Object one, @Nullable Object other) {
        if (one instanceof Collection<?> list && other instanceof Collection<?> more) {
            long smaller = Math.min(list.size(), more.size());
            return smaller < SMALL_LIST ? 1 : scaled(list.size() + (long) more.size(), TRAVERSAL);
        }
        return one instanceof String || one instanceof CelByteString ? scaled(size(one) + size(other), TRAVERSAL) : 1;
    }

    private static long pattern(@Nullable Object text, long patternLength) {
        return scaled(1 + size(text), TRAVERSAL) * scaled(patternLength, PATTERN);
    }

    private static long scaled(long size, double factor) {
        return (long) Math.ceil(size * factor);
    }

    private static long size(@Nullable Object value) {
        return switch (value) {
            case String text -> text.length();
            case CelByteString bytes -> bytes.size();
            case Collection<?> list -> list.size();
            case Map<?, ?> map -> map.size();
            case Optional<?> optional -> optional.isPresent() ? size(optional.get()) : 1;
            case null, default -> 1;
        };
    }

    /** Returns the cost of traversing a value recursively. */
    private static long traversal(@Nullable Object value) {
        return switch (value) {
            case String text -> (long) (text.length() * TRAVERSAL);
            case CelByteString bytes -> (long) (bytes.size() * TRAVERSAL);
            case List<?> list -> {
                long cost = 0;
                for (Object element : list) {
                    cost += traversal(element);
                }
                yield cost;
            }
            case Map<?, ?> map -> {
                long cost = 0;
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    cost += traversal(entry.getKey()) + traversal(entry.getValue());
                }
                yield cost;
            }
            case null, default -> 1;
        };
    }
}
