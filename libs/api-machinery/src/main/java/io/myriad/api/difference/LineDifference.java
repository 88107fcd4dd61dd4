package io.myriad.api.difference;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the unified diff of two texts with the algorithm of Python's {@code difflib} and its Go port: find the
 * longest matching block, then recurse before and after it.
 */
final class LineDifference {
    private static final int CONTEXT = 3;
    /**
     * In texts with at least this many lines, a line that makes up more than 1% of the text cannot start a match
     * (difflib's autojunk).
     */
    private static final int AUTOJUNK_MIN_LINES = 200;

    /**
     * A block of matching lines that starts at line {@code before} of the old text and line {@code after} of the new
     * one.
     */
    private record Block(int before, int after, int length) {}

    private final List<String> before;
    private final List<String> after;
    private final Map<String, List<Integer>> places = new HashMap<>();
    private final List<Block> common = new ArrayList<>();

    LineDifference(List<String> before, List<String> after) {
        this.before = before;
        this.after = after;
        for (int i = 0; i < after.size(); i++) {
            places.computeIfAbsent(after.get(i), absent -> new ArrayList<>()).add(i);
        }
        if (after.size() >= AUTOJUNK_MIN_LINES) {
            places.values().removeIf(lines -> lines.size() > after.size() / 100 + 1);
        }
        match(0, before.size(), 0, after.size());
        common.add(new Block(before.size(), after.size(), 0));
    }

    private void match(int beforeStart, int beforeEnd, int afterStart, int afterEnd) {
        Block longest = longest(beforeStart, beforeEnd, afterStart, afterEnd);
        if (longest.length == 0) {
            return;
        }
        match(beforeStart, longest.before, afterStart, longest.after);
        Block last = common.isEmpty() ? null : common.getLast();
        if (last != null && last.before + last.length == longest.before && last.after + last.length == longest.after) {
            common.set(common.size() - 1, new Block(last.before, last.after, last.length + longest.length));
        } else {
            common.add(longest);
        }
        match(longest.before + longest.length, beforeEnd, longest.after + longest.length, afterEnd);
    }

    private Block longest(int beforeStart, int beforeEnd, int afterStart, int afterEnd) {
        Block best = new Block(beforeStart, afterStart, 0);
        Map<Integer, Integer> lengths = Map.of(); // lengths of the matches, by the line at which they end
        for (int i = beforeStart; i < beforeEnd; i++) {
            Map<Integer, Integer> now = new HashMap<>();
            for (int j : places.getOrDefault(before.get(i), List.of())) {
                if (j >= afterStart && j < afterEnd) {
                    int length = lengths.getOrDefault(j - 1, 0) + 1;
                    now.put(j, length);
                    if (length > best.length) {
                        best = new Block(i - length + 1, j - length + 1, length);
                    }
                }
            }
            lengths = now;
        }
        // Extend the match in both directions over frequent lines, which were skipped above.
        int start = 0;
        while (best.before - start > beforeStart && best.after - start > afterStart
                && before.get(best.before - start - 1).equals(after.get(best.after - start - 1))) {
            start++;
        }
        int end = best.length;
        while (best.before + end < beforeEnd && best.after + end < afterEnd
                && before.get(best.before + end).equals(after.get(best.after + end))) {
            end++;
        }
        return new Block(best.before - start, best.after - start, end + start);
    }

    /** Returns the hunks in unified diff format; empty if the texts are equal. */
    String text() {
        StringBuilder text = new StringBuilder();
        Hunk hunk = null;
        Block previous = new Block(0, 0, 0);
        for (Block block : common) {
            int beforeAt = previous.before + previous.length;
            int afterAt = previous.after + previous.length;
            if (beforeAt < block.before || afterAt < block.after) {
                if (hunk == null) {
                    int lead = Math.min(CONTEXT, previous.length);
                    hunk = new Hunk(beforeAt - lead, afterAt - lead);
                    hunk.add(' ', before.subList(beforeAt - lead, beforeAt));
                }
                hunk.add('-', before.subList(beforeAt, block.before));
                hunk.add('+', after.subList(afterAt, block.after));
            }
            if (hunk != null) {
                boolean last = block.before + block.length == before.size()
                        && block.after + block.length == after.size();
                boolean joins = !last && block.length <= 2 * CONTEXT;
                hunk.add(' ', before.subList(block.before,
                        block.before + (joins ? block.length : Math.min(CONTEXT, block.length))));
                if (!joins) {
                    hunk.write(text);
                    hunk = null;
                }
            }
            previous = block;
        }
        return text.toString();
    }

    /** A group of nearby changes with their context lines. */
    private static final class Hunk {
        private final int before;
        private final int after;
        private final StringBuilder lines = new StringBuilder();
        private int beforeLength;
        private int afterLength;

        Hunk(int before, int after) {
            this.before = before;
            this.after = after;
        }

        void add(char mark, List<String> added) {
            added.forEach(line -> lines.append(mark).append(line).append('\n'));
            beforeLength += mark == '+' ? 0 : added.size();
            afterLength += mark == '-' ? 0 : added.size();
        }

        void write(StringBuilder text) {
            text.append("@@ -").append(range(before, beforeLength)).append(" +").append(range(after, afterLength))
                    .append(" @@\n").append(lines);
        }

        private static String range(int start, int length) {
            return length == 1 ? Integer.toString(start + 1) : (length == 0 ? start : start + 1) + "," + length;
        }
    }
}
