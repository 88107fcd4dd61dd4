package io.myriad.controller.job;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/** A set of completion indexes, stored as intervals so that large sets stay compact. Immutable. */
final class Indexes {
    static final Indexes NONE = new Indexes(List.of());

    private record Range(int first, int last) {
        int size() {
            return last - first + 1;
        }
    }

    /** Sorted, and neither overlapping nor adjacent. */
    private final List<Range> ranges;

    private Indexes(List<Range> ranges) {
        this.ranges = ranges;
    }

    static Indexes of(Collection<Integer> indexes) {
        return joined(new TreeSet<>(indexes).stream().map(index -> new Range(index, index)).toList());
    }

    /** Parses text such as {@code 1,3-5,7}. Drops malformed intervals and indexes at or above {@code completions}. */
    static Indexes parse(String text, int completions) {
        List<Range> read = new ArrayList<>();
        for (String part : text.split(",")) {
            int dash = part.indexOf('-');
            try {
                int first = Integer.parseInt(dash < 0 ? part : part.substring(0, dash));
                int last = Math.min(dash < 0 ? first : Integer.parseInt(part.substring(dash + 1)), completions - 1);
                if (first <= last) {
                    read.add(new Range(first, last));
                }
            } catch (NumberFormatException e) {
                // a status can be edited by hand
            }
        }
        return joined(read);
    }

    private static Indexes joined(Collection<Range> unordered) {
        List<Range> sorted = new ArrayList<>(unordered);
        sorted.sort(Comparator.comparingInt(Range::first));
        List<Range> joined = new ArrayList<>(sorted.size());
        for (Range range : sorted) {
            Range before = joined.isEmpty() ? null : joined.getLast();
            if (before == null || range.first > before.last + 1) {
                joined.add(range);
            } else if (range.last > before.last) {
                joined.set(joined.size() - 1, new Range(before.first, range.last));
            }
        }
        return joined.isEmpty() ? NONE : new Indexes(joined);
    }

    Indexes plus(Indexes others) {
        if (others.ranges.isEmpty()) {
            return this;
        }
        List<Range> all = new ArrayList<>(ranges);
        all.addAll(others.ranges);
        return joined(all);
    }

    int size() {
        return ranges.stream().mapToInt(Range::size).sum();
    }

    boolean isEmpty() { return ranges.isEmpty(); }

    boolean contains(int index) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ranges.get(middle).last < index) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < ranges.size() && ranges.get(low).first <= index;
    }

    /** Returns the size of the intersection with another set. */
    int common(Indexes others) {
        int common = 0;
        int mine = 0;
        int theirs = 0;
        while (mine < ranges.size() && theirs < others.ranges.size()) {
            Range one = ranges.get(mine);
            Range other = others.ranges.get(theirs);
            common += Math.max(0, Math.min(one.last, other.last) - Math.max(one.first, other.first) + 1);
            if (one.last < other.last) {
                mine++;
            } else {
                theirs++;
            }
        }
        return common;
    }

    /** Returns up to {@code count} of the lowest indexes below {@code completions} that are not in the set. */
    List<Integer> missing(int count, int completions) {
        List<Integer> missing = new ArrayList<>(Math.min(count, completions));
        int candidate = 0;
        for (Range range : ranges) {
            for (; candidate < range.first && candidate < completions && missing.size() < count; candidate++) {
                missing.add(candidate);
            }
            candidate = range.last + 1;
        }
        for (; candidate < completions && missing.size() < count; candidate++) {
            missing.add(candidate);
        }
        return missing;
    }

    /** Formats the set as in a Job's status: two consecutive indexes are listed, three or more form an interval. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Range range : ranges) {
            text.append(text.isEmpty() ? "" : ",").append(range.first);
            if (range.last > range.first) {
                text.append(range.last == range.first + 1 ? ',' : '-').append(range.last);
            }
        }
        return text.toString();
    }
}
