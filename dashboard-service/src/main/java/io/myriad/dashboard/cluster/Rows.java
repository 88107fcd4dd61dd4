package io.myriad.dashboard.cluster;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** The first rows of a list, and its whole length. */
public record Rows<T>(List<T> rows, int total) {
    public static final int ROWS_MAX = 150;

    public static <T> Rows<T> of(List<T> all) {
        return new Rows<>(List.copyOf(all.subList(0, Math.min(all.size(), ROWS_MAX))), all.size());
    }

    /** Returns the first rows in an order, without sorting the others. */
    public static <T> Rows<T> first(Stream<T> all, Comparator<T> order) {
        PriorityQueue<T> first = new PriorityQueue<>(order.reversed());
        int total = 0;
        for (Iterator<T> rows = all.iterator(); rows.hasNext(); total++) {
            T row = rows.next();
            if (first.size() < ROWS_MAX) {
                first.add(row);
            } else if (order.compare(row, first.element()) < 0) {
                first.remove();
                first.add(row);
            }
        }
        return new Rows<>(first.stream().sorted(order).toList(), total);
    }
}
