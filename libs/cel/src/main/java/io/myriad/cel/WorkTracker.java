package io.myriad.cel;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

import com.google.re2j.Matcher;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.values.CelByteString;
import org.jspecify.annotations.Nullable;

import io.myriad.api.regex.RegexSession;

/**
 * Limits the time and memory of one evaluation where upstream's cost does not: that cost ignores constants, the depth
 * of values, the size of compiled patterns, and the results of several functions. Work is counted in steps of about 10
 * ns.
 */
final class WorkTracker {
    /** The tracker of the evaluation that the calling thread runs. */
    static final ScopedValue<WorkTracker> CURRENT = ScopedValue.newInstance();

    /** Steps charged for each string in a list that a function creates. */
    static final int STEPS_PER_SUBSTRING = 100;
    private static final int STEPS_PER_EXPRESSION = 10;
    /**
     * Steps charged for an evaluation error. cel-java reports errors with exceptions, which {@code ||} and {@code &&}
     * may discard.
     */
    private static final int STEPS_PER_FAILURE = 2_000;
    private static final int STEPS_PER_VALUE = 4;
    private static final int STEPS_PER_CREATED_CHARACTER = 4;
    private static final int CONVERTED_CHARACTERS_PER_STEP = 2;
    private static final int COMPARED_CHARACTERS_PER_STEP = 16;

    /** Lists and maps can contain the same value many times, so these limits count each occurrence. */
    private static final long MAX_VALUES = 2_000_000;
    private static final long MAX_CHARACTERS = 16_000_000;
    private static final int MAX_DEPTH = 1_000;

    private final long limit;
    private long steps;
    private @Nullable RegexSession patterns;

    private long values;
    private long characters;

    WorkTracker(long limit) {
        this.limit = limit;
    }

    long steps() {
        return steps;
    }

    /** @throws CostBudget.ExceededException if the limit is exceeded, now or earlier */
    void spend(long more) {
        steps = Math.min(steps + more, limit + 1);
        if (steps > limit) {
            throw new CostBudget.ExceededException();
        }
    }

    /** @throws IllegalArgumentException if the pattern is malformed or too large */
    Matcher matcher(String pattern, String text) {
        if (patterns == null) {
            patterns = new RegexSession(this::spend);
        }
        return patterns.matcher(pattern, text);
    }

    void failed() {
        spend(STEPS_PER_FAILURE);
    }

    void evaluated(CelExpr expression, @Nullable Object value) {
        spend(STEPS_PER_EXPRESSION);
        switch (expression.getKind()) {
            case LIST, MAP, STRUCT -> traverse(value, 1);
            case CALL -> {
                switch (expression.call().function()) {
                    case "replace", "format", "base64.encode" -> spend(length(value) * STEPS_PER_CREATED_CHARACTER);
                    default -> {}
                }
            }
            default -> {}
        }
    }

    /** Charges a call before it runs. The target of a member call is the first argument. */
    void calling(CelExpr.CelCall call, IntFunction<@Nullable Object> arguments) {
        Object first = arguments.apply(0);
        Object second = arguments.apply(1);
        switch (call.function()) {
            case "_&&_", "_||_", "_?_:_", "startsWith", "endsWith", "dyn", "orValue", "hasValue", "value" -> {}
            case "size" -> spend(length(first) / COMPARED_CHARACTERS_PER_STEP);
            case "_[_]", "_[?_]" -> traverse(second, 1);
            case "_==_", "_!=_" -> {
                if (elements(first) == elements(second) && length(first) == length(second)) {
                    traverse(first, 1);
                    traverse(second, 1);
                }
            }
            case "@in" -> traverse(second instanceof Map<?, ?> ? first : second, 1);
            case "_+_" -> {
                // The library appends to the accumulator of a comprehension in place.
                CelExpr left = call.args().getFirst();
                if (left.getKind() != Kind.IDENT || !CostEstimate.isAccumulator(left.ident().name())) {
                    traverse(first, 1);
                }
                traverse(second, 1);
            }
            case "cel.@mapInsert" -> {
                traverse(second, 1);
                traverse(arguments.apply(2), 1);
            }
            case "sets.contains", "sets.intersects", "sets.equivalent" -> {
                traverse(first, elements(second));
                traverse(second, 1);
            }
            case "distinct" -> traverse(first, elements(first) / 2);
            case "sort", SortBy.FUNCTION -> traverse(second == null ? first : second,
                    Long.SIZE - Long.numberOfLeadingZeros(elements(first)));
            case "indexOf", "lastIndexOf", "replace", "split" -> {
                traverse(first, 1);
                spend(length(first) * (1 + length(second) / COMPARED_CHARACTERS_PER_STEP));
                if (call.function().equals("split") && first instanceof String text && second instanceof String at) {
                    spend(occurrences(text, at) * STEPS_PER_SUBSTRING);
                }
            }
            case "flatten", "format", "includes", "isSorted", "sum", "min", "max" -> {
                traverse(first, 1);
                traverse(second, 1);
            }
            default -> spend((length(first) + length(second)) / CONVERTED_CHARACTERS_PER_STEP);
        }
    }

    private static long occurrences(String text, String part) {
        if (part.isEmpty()) {
            return text.length();
        }
        long count = 0;
        for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length())) {
            count++;
        }
        return count;
    }

    /** Charges for traversing a value recursively, the given number of times. */
    void traverse(@Nullable Object value, long times) {
        values = 0;
        characters = 0;
        count(value, 0);
        spend((values * STEPS_PER_VALUE + characters / COMPARED_CHARACTERS_PER_STEP) * Math.max(1, times));
    }

    private void count(@Nullable Object value, int depth) {
        values++;
        characters += length(value);
        if (values > MAX_VALUES || characters > MAX_CHARACTERS || depth > MAX_DEPTH) {
            spend(limit + 1);
        }
        switch (value) {
            case Collection<?> list -> list.forEach(element -> count(element, depth + 1));
            case Map<?, ?> map -> map.forEach((key, element) -> {
                count(key, depth + 1);
                count(element, depth + 1);
            });
            case Optional<?> optional -> count(optional.orElse(null), depth + 1);
            case null, default -> {}
        }
    }

    private static long length(@Nullable Object value) {
        return value instanceof String text ? text.length() : value instanceof CelByteString bytes ? bytes.size() : 0;
    }

    private static long elements(@Nullable Object value) {
        return value instanceof Collection<?> list ? list.size() : value instanceof Map<?, ?> map ? map.size() : 0;
    }
}
