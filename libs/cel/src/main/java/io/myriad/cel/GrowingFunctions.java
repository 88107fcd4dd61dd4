package io.myriad.cel;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import dev.cel.runtime.CelEvaluationException;

/**
 * Standard functions whose result can be much larger than their arguments. They stop when the result exceeds the cost
 * limit of an evaluation, before it can exhaust the memory.
 */
final class GrowingFunctions {
    /** Maximum length of a result. Building a longer string would exceed the per-call cost limit. */
    static final int MAX_CHARACTERS = (int) (CostBudget.PER_CALL_LIMIT / (2 * CostTracker.TRAVERSAL));
    private static final long MAX_ELEMENTS = CostBudget.PER_CALL_LIMIT;

    private GrowingFunctions() {}

    static void addTo(FunctionTable table) {
        CelType string = SimpleType.STRING;
        CelType integer = SimpleType.INT;
        table.add("replace", true, string, List.of(string, string, string),
                List.of(String.class, String.class, String.class),
                given -> replace((String) given[0], (String) given[1], (String) given[2], -1));
        table.add("replace", true, string, List.of(string, string, string, integer),
                List.of(String.class, String.class, String.class, Long.class),
                given -> replace((String) given[0], (String) given[1], (String) given[2], (Long) given[3]));
        CelType strings = ListType.create(string);
        table.add("join", true, string, List.of(strings), List.of(List.class), given -> join((List<?>) given[0], ""));
        table.add("join", true, string, List.of(strings, string), List.of(List.class, String.class),
                given -> join((List<?>) given[0], (String) given[1]));
        table.add("lists.range", false, ListType.create(integer), List.of(integer), List.of(Long.class),
                given -> range((Long) given[0]));
        CelType element = TypeParamType.create("T");
        table.add("flatten", true, ListType.create(element), List.of(ListType.create(ListType.create(element))),
                List.of(List.class), given -> flatten((List<?>) given[0], 1));
        table.add("flatten", true, ListType.create(SimpleType.DYN), List.of(ListType.create(SimpleType.DYN), integer),
                List.of(List.class, Long.class), given -> flatten((List<?>) given[0], (Long) given[1]));
    }

    /** Throws if a result exceeds {@link #MAX_CHARACTERS}. */
    static void check(CharSequence text) {
        if (text.length() > MAX_CHARACTERS) {
            throw new CostBudget.ExceededException();
        }
    }

    private static String replace(String text, String old, String with, long limit) {
        StringBuilder out = new StringBuilder();
        long left = limit < 0 ? Long.MAX_VALUE : limit;
        int from = 0;
        while (left > 0) {
            int at = text.indexOf(old, from);
            if (at < 0) {
                break;
            }
            out.append(text, from, at).append(with);
            check(out);
            from = at + old.length();
            left--;
            if (old.isEmpty()) { // an empty string matches before each character and at the end
                if (from == text.length()) {
                    break;
                }
                int next = text.offsetByCodePoints(from, 1);
                out.append(text, from, next);
                from = next;
            }
        }
        return out.append(text, from, text.length()).toString();
    }

    private static String join(List<?> texts, String separator) throws CelEvaluationException {
        StringBuilder out = new StringBuilder();
        for (Iterator<?> each = texts.iterator(); each.hasNext();) {
            if (!(each.next() instanceof String text)) {
                throw FunctionTable.failure("join: expected a list of strings");
            }
            out.append(text).append(each.hasNext() ? separator : "");
            check(out);
        }
        return out.toString();
    }

    private static List<Long> range(long size) throws CelEvaluationException {
        if (size < 0) {
            throw FunctionTable.failure("lists.range: size must be non-negative, got " + size);
        }
        if (size > MAX_ELEMENTS) {
            throw new CostBudget.ExceededException();
        }
        List<Long> range = new ArrayList<>((int) size);
        for (long i = 0; i < size; i++) {
            range.add(i);
        }
        return range;
    }

    private static List<Object> flatten(List<?> list, long depth) throws CelEvaluationException {
        if (depth < 0) {
            throw FunctionTable.failure("level must be non-negative");
        }
        List<Object> flat = new ArrayList<>();
        flatten(list, depth, flat);
        return flat;
    }

    private static void flatten(List<?> list, long depth, List<Object> into) {
        for (Object element : list) {
            if (depth > 0 && element instanceof List<?> inner) {
                flatten(inner, depth - 1, into);
            } else {
                into.add(element);
            }
            if (into.size() > MAX_ELEMENTS) {
                throw new CostBudget.ExceededException();
            }
        }
    }
}
