package io.myriad.apiserver.flowcontrol;

import java.util.ArrayList;
import java.util.List;

/** Rows of values with commas between them, in columns of equal width. */
final class TextTable {
    private static final int WIDTH_MIN = 8;

    private final List<List<String>> rows = new ArrayList<>();

    TextTable(List<String> names) {
        rows.add(names);
    }

    void add(List<String> row) {
        rows.add(row);
    }

    /** Formats the table, without a comma or padding after the last column. */
    @Override
    public String toString() {
        int last = rows.getFirst().size() - 1;
        int[] widths = new int[last];
        for (List<String> row : rows) {
            for (int i = 0; i < last; i++) {
                widths[i] = Math.max(Math.max(WIDTH_MIN, widths[i]), row.get(i).length() + 2);
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            for (int i = 0; i < last; i++) {
                text.append(row.get(i)).append(',').repeat(' ', widths[i] - row.get(i).length() - 1);
            }
            text.append(row.get(last)).append('\n');
        }
        return text.toString();
    }
}
