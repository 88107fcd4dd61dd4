package io.myriad.dashboard.feed;

import java.util.List;

/** The first rows of a list, and its whole length. */
record Rows<T>(List<T> rows, int total) {
    static final int ROWS_MAX = 150;

    static <T> Rows<T> of(List<T> all) {
        return new Rows<>(List.copyOf(all.subList(0, Math.min(all.size(), ROWS_MAX))), all.size());
    }
}
