package io.myriad.apiserver.kind.batch;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** Parses {@code completedIndexes} of jobs such as {@code 1,3-5,7}: ascending, and below the number of completions. */
final class CompletedIndexes {
    private record Interval(long first, long last) {}

    private CompletedIndexes() {}

    /** Returns the number of indexes in the string, or -1 if it is malformed. */
    static long count(String text, long completions) {
        List<Interval> intervals = parse(text, completions);
        return intervals == null
                ? -1
                : intervals.stream().mapToLong(interval -> interval.last - interval.first + 1).sum();
    }

    /** Whether two index strings have an index in common; false if either is malformed. */
    static boolean overlap(String one, String other, long completions) {
        List<Interval> left = parse(one, completions);
        List<Interval> right = parse(other, completions);
        int i = 0;
        int j = 0;
        while (left != null && right != null && i < left.size() && j < right.size()) {
            if (left.get(i).last < right.get(j).first) {
                i++;
            } else if (right.get(j).last < left.get(i).first) {
                j++;
            } else {
                return true;
            }
        }
        return false;
    }

    private static @Nullable List<Interval> parse(String text, long completions) {
        List<Interval> intervals = new ArrayList<>();
        long before = -1;
        for (String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            if (!part.matches("\\d{1,10}(-\\d{1,10})?")) {
                return null;
            }
            int dash = part.indexOf('-');
            long first = Long.parseLong(dash < 0 ? part : part.substring(0, dash));
            long last = dash < 0 ? first : Long.parseLong(part.substring(dash + 1));
            if (first <= before || last >= completions || dash >= 0 && first >= last) {
                return null;
            }
            intervals.add(new Interval(first, last));
            before = last;
        }
        return intervals;
    }
}
