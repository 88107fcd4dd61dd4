package io.myriad.cel;

import java.util.List;
import java.util.Set;

import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import org.jspecify.annotations.Nullable;

/** Estimates the maximum cost of function calls from the size of their arguments. */
final class CallCosts {
    private static final Set<String> COMPARED_BY_SIZE = Set.of("equals", "not_equals", "less_string", "less_bytes",
            "less_equals_string", "less_equals_bytes", "greater_string", "greater_bytes", "greater_equals_string",
            "greater_equals_bytes");
    private static final Set<String> SMALL_VALUES = Set.of("net.IP", "net.CIDR", "kubernetes.Quantity",
            "kubernetes.Semver", "kubernetes.NamedFormat", "kubernetes.URL");
    private static final EstimateRange ONE = EstimateRange.of(1);
    private static final EstimateRange ADDRESS = new EstimateRange(4, 16);
    private static final int LONGEST_FORMAT = 128;
    private static final int LONGEST_NAME = 64;

    /**
     * An argument of a call. The target of a member call is the first argument.
     *
     * @param element the size of its elements, if it is a list
     * @param literal its value, if it is an integer literal
     */
    record Argument(CelType type, EstimateRange size, EstimateRange element, @Nullable Long literal) {}

    /** @param result the estimated size of the result, or null if it follows from the result type */
    record Estimate(EstimateRange cost, @Nullable EstimateRange result) {}

    private CallCosts() {}

    static Estimate estimate(String function, List<String> overloads, List<Argument> given) {
        EstimateRange size = given.isEmpty() ? EstimateRange.NONE : given.getFirst().size;
        return switch (function) {
            case "check" -> new Estimate(EstimateRange.of(CostTracker.AUTHORIZATION), null);
            case "fieldSelector", "labelSelector" -> new Estimate(CostTracker.selector(given.get(1).size), null);
            case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf", "includes" ->
                new Estimate(traversal(function, given.getFirst()), null);
            case "url", "jsonpatch.escapeKey", "lowerAscii", "upperAscii", "substring", "trim" ->
                new Estimate(read(size), size);
            case "cidr", "isIP", "isCIDR", "quantity", "isQuantity", "semver", "isSemver", "format" ->
                new Estimate(read(size), null);
            case "ip" -> new Estimate(given.getFirst().type.kind() == CelKind.STRING ? read(size) : ONE, null);
            case "ip.isCanonical" -> new Estimate(size.times(2 * CostTracker.TRAVERSAL), null);
            case "containsIP" -> new Estimate(ADDRESS.plus(ADDRESS).times(CostTracker.TRAVERSAL)
                    .plus(parsed(given.get(1))), null);
            case "containsCIDR" -> new Estimate(ADDRESS.plus(ADDRESS).times(CostTracker.TRAVERSAL)
                    .plus(read(ADDRESS)).plus(ONE).plus(parsed(given.get(1))), null);
            case "validate" -> new Estimate(
                    read(given.get(1).size).times(LONGEST_FORMAT * CostTracker.PATTERN), null);
            case "replace" -> new Estimate(size.times(2 * CostTracker.TRAVERSAL),
                    replaced(size, given.get(1).size, given.get(2).size));
            case "split" -> {
                Long limit = given.size() > 2 ? given.get(2).literal : null;
                yield new Estimate(size.times(2 * CostTracker.TRAVERSAL),
                        new EstimateRange(0, limit == null ? size.max() : limit < 0 ? EstimateRange.UNLIMITED : limit));
            }
            case "join" -> {
                EstimateRange text = size.times(given.getFirst().element);
                if (given.size() > 1) {
                    text = text.plus(given.get(1).size
                            .times(new EstimateRange(Math.max(0, size.min() - 1), Math.max(0, size.max() - 1))));
                }
                yield new Estimate(read(text), text);
            }
            case "find", "findAll" -> new Estimate(pattern(size, given.get(1).size), new EstimateRange(0, size.max()));
            case "matches" -> new Estimate(pattern(size, given.get(1).size), null);
            case "contains" -> new Estimate(read(size).times(read(given.get(1).size)), null);
            case "startsWith", "endsWith" -> new Estimate(read(given.get(1).size), null);
            case "strings.quote" -> new Estimate(read(size), new EstimateRange(size.min() + 2, size.max() * 2 + 2));
            case "bytes" -> new Estimate(read(size), new EstimateRange(size.min(), size.max() * 4));
            case "string" -> given.getFirst().type.kind() == CelKind.BYTES
                    ? new Estimate(read(size), new EstimateRange(size.min() / 4, size.max()))
                    : new Estimate(ONE, null);
            case "@in" -> new Estimate(overloads.contains("in_list") ? given.get(1).size : ONE, null);
            case "sets.contains", "sets.intersects" -> new Estimate(size.times(given.get(1).size).plus(ONE), null);
            case "sets.equivalent" -> new Estimate(size.times(given.get(1).size).times(2).plus(ONE), null);
            case "slice" -> {
                Long start = given.get(1).literal;
                Long end = given.get(2).literal;
                yield listed(1,
                        EstimateRange.of(Math.max(0, (end == null ? size.max() : end) - (start == null ? 0 : start))));
            }
            case "lists.range" -> {
                Long count = given.getFirst().literal;
                yield listed(1, EstimateRange.of(count == null ? EstimateRange.UNLIMITED : count));
            }
            case "reverse" -> listed(1, size);
            case "flatten" -> {
                Long depth = given.size() > 1 ? given.get(1).literal : Long.valueOf(1);
                yield listed(depth == null ? EstimateRange.UNLIMITED : depth, size);
            }
            case "distinct" -> listed(2, size.times(size));
            case "sort", SortBy.FUNCTION -> sorted(given.getLast());
            default -> overloads.stream().anyMatch(COMPARED_BY_SIZE::contains)
                    ? new Estimate(compared(given), null)
                    : new Estimate(ONE, null);
        };
    }

    private static EstimateRange read(EstimateRange size) {
        return size.times(CostTracker.TRAVERSAL);
    }

    private static EstimateRange parsed(Argument argument) {
        return argument.type.kind() == CelKind.STRING ? read(argument.size) : EstimateRange.NONE;
    }

    private static EstimateRange pattern(EstimateRange text, EstimateRange pattern) {
        return read(text.plus(ONE)).times(pattern.times(CostTracker.PATTERN));
    }

    private static EstimateRange traversal(String function, Argument list) {
        if (list.type.parameters().isEmpty()) {
            return function.equals("includes") ? list.size : read(list.size);
        }
        return switch (list.type.parameters().getFirst().kind()) {
            case STRING, BYTES -> list.size.times(ONE.plus(read(list.element)));
            default -> list.size;
        };
    }

    private static EstimateRange compared(List<Argument> given) {
        Argument one = given.getFirst();
        Argument other = given.get(1);
        if (one.type.equals(other.type) && SMALL_VALUES.contains(one.type.name())) {
            return one.type.name().equals("kubernetes.NamedFormat") ? read(new EstimateRange(1, LONGEST_NAME)) : ONE;
        }
        double max = Math.min(one.size.max(), other.size.max());
        return read(new EstimateRange(max > 0 ? 1 : 0, max));
    }

    private static Estimate listed(double factor, EstimateRange size) {
        return new Estimate(size.times(factor).plus(EstimateRange.of(1 + CostTracker.LIST)), size);
    }

    /** @param keys the sort keys of the elements */
    private static Estimate sorted(Argument keys) {
        boolean texts = !keys.type.parameters().isEmpty() && switch (keys.type.parameters().getFirst().kind()) {
            case STRING, BYTES -> true;
            default -> false;
        };
        return listed(texts ? 2 + CostTracker.TRAVERSAL : 2, keys.size.times(keys.size));
    }

    /** Estimates the length of a string after {@code replace}. */
    private static EstimateRange replaced(EstimateRange text, EstimateRange old, EstimateRange with) {
        double max = old.min() == 0 ? text.max() + 1 : with.max() <= old.min() ? 0 : Math.ceil(text.max() / old.min());
        double keptAtMost = old.min() == 0 || with.max() <= old.min() ? text.max() : 0;
        double min = old.max() == 0
                ? text.min() + 1
                : old.max() <= with.min() ? 0 : Math.ceil(text.min() / old.max());
        double keptAtLeast = old.max() == 0 || old.max() <= with.min() ? text.min() : 0;
        return new EstimateRange(min, max).times(with).plus(new EstimateRange(keptAtLeast, keptAtMost));
    }
}
