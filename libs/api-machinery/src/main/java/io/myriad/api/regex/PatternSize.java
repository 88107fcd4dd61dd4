package io.myriad.api.regex;

import java.util.ArrayDeque;
import java.util.Deque;

import org.jspecify.annotations.Nullable;

/**
 * Computes the size of a pattern's program in one pass over its text, and rejects patterns that exceed a limit. Other
 * syntax errors are left to RE2J.
 */
final class PatternSize {
    static final String TOO_DEEP = "expression nests too deeply";
    private static final String TOO_LARGE = "expression too large";

    /** Maximum product of nested repeat counts, as in Go. */
    private static final int MAX_REPEAT = 1_000;
    /** Maximum height of the syntax tree, as in Go. */
    private static final int MAX_HEIGHT = 1_000;
    /** Maximum weight of a pattern, in instructions of about 40 bytes. Go allows 128 MiB per pattern. */
    private static final long MAX_WEIGHT = 100_000;
    /** Maximum number of consecutive instructions that consume no character. RE2J's matcher recurses for each. */
    private static final long MAX_EMPTY_STEPS = 4_100;
    /** RE2J's parser is quadratic in the length of a sequence and the number of alternatives. */
    private static final int SQUARED_ITEMS_PER_WEIGHT = 160;
    /** Each thread of the matcher has a slot for each capturing group. */
    private static final int CAPTURE_SLOTS_PER_WEIGHT = 25;
    private static final int FOLDED_CHARACTERS_PER_WEIGHT = 8;
    private static final int WEIGHT_OF_UNICODE_CLASS = 400;
    private static final int WEIGHT_OF_EMPTY_PATTERN = 16;

    /** RE2J loops forever when it case-folds these Cyrillic letters, which are newer than its tables. */
    private static final int FIRST_UNFOLDABLE = 0x1C80;
    private static final int LAST_UNFOLDABLE = 0x1C88;
    /** Bounds of the code points that have case. RE2J skips folding for a range that covers all of them. */
    private static final int FIRST_FOLDED = 0x41;
    private static final int LAST_FOLDED = 0x1044F;

    private static final int UNBOUNDED = -1;
    private static final int NO_CHARACTER = -1;

    /**
     * A subexpression.
     *
     * @param repeats the largest product of nested repeat counts
     * @param emptySteps an upper bound for consecutive instructions that consume no character
     */
    private record Node(long instructions, int height, long repeats, boolean matchesEmpty, long emptySteps) {
        static final Node CHARACTER = new Node(1, 1, 1, false, 0);
        static final Node ASSERTION = new Node(1, 1, 1, true, 1);

        Node captured() {
            return new Node(instructions + 2, height + 1, repeats, matchesEmpty, emptySteps + 2);
        }

        Node repeated(int min, int max) {
            if (max == 0) {
                return new Node(1, height + 1, 1, true, 1);
            }
            long copies = Math.max(1, max == UNBOUNDED ? min : max);
            long size = copies * instructions + (max == UNBOUNDED ? 2 : Math.max(0, max - min));
            long steps = matchesEmpty ? copies * (emptySteps + 1) : (max == 1 ? 1 : 2) * emptySteps + 1;
            return new Node(size, height + 1, copies * repeats, matchesEmpty || min == 0,
                    Math.min(size, steps));
        }
    }

    /** Accumulates the alternatives of a group or of the whole pattern. */
    private final class Group {
        private final boolean captures;
        private final boolean foldsOutside = folds;
        private long instructions;
        private long repeats = 1;
        private long emptySteps;
        private int height;
        private int alternatives;
        private boolean matchesEmpty;

        /** The last item of the current alternative, to which a repetition would apply. */
        private @Nullable Node last;
        private int items;
        private int itemHeight = 1;
        private long emptyRun;
        private boolean itemsMatchEmpty = true;

        Group(boolean captures) {
            this.captures = captures;
        }

        void add(@Nullable Node next) {
            Node item = last;
            last = next;
            if (item == null) {
                return;
            }
            items++;
            instructions += item.instructions;
            repeats = Math.max(repeats, item.repeats);
            itemHeight = Math.max(itemHeight, item.height);
            itemsMatchEmpty &= item.matchesEmpty;
            emptySteps = Math.max(emptySteps, emptyRun + item.emptySteps);
            emptyRun = item.emptySteps + (item.matchesEmpty ? emptyRun : 0);
        }

        void endAlternative() {
            add(null);
            alternatives++;
            instructions += items == 0 ? 1 : 0;
            height = Math.max(height, itemHeight + (items > 1 ? 1 : 0));
            matchesEmpty |= itemsMatchEmpty;
            tableWeight += (long) items * items / SQUARED_ITEMS_PER_WEIGHT;
            items = 0;
            itemHeight = 1;
            emptyRun = 0;
            itemsMatchEmpty = true;
        }

        Node end() {
            endAlternative();
            int branches = alternatives - 1;
            tableWeight += (long) branches * branches / SQUARED_ITEMS_PER_WEIGHT;
            Node node = new Node(instructions + branches, height + Math.min(1, branches), repeats, matchesEmpty,
                    emptySteps + branches + (matchesEmpty ? 1 : 0));
            return checked(captures ? node.captured() : node);
        }
    }

    private final String text;
    private final Deque<Group> enclosing = new ArrayDeque<>();
    private Group group;
    private int position;
    private boolean folds;
    private long captureCount;
    /** The weight of the pattern's tables, as opposed to its instructions. Repetitions do not multiply it. */
    private long tableWeight = WEIGHT_OF_EMPTY_PATTERN;

    private PatternSize(String text) {
        this.text = text;
        this.group = new Group(false);
    }

    /**
     * Returns the weight of a pattern: the memory and work needed to compile it, in units of one instruction.
     *
     * @throws IllegalArgumentException with Go's message if the pattern exceeds a limit
     */
    static long weight(String text) {
        if (text.length() > MAX_WEIGHT) {
            throw error(TOO_LARGE, text);
        }
        return new PatternSize(text).scan();
    }

    static IllegalArgumentException error(String problem, String expression) {
        return new IllegalArgumentException("error parsing regexp: " + problem + ": `" + expression + "`");
    }

    private long scan() {
        while (position < text.length()) {
            int start = position;
            int c = next();
            switch (c) {
                case '(' -> open();
                case ')' -> close();
                case '|' -> group.endAlternative();
                case '^', '$' -> group.add(Node.ASSERTION);
                case '[' -> characterClass();
                case '*' -> repeat(0, UNBOUNDED, start);
                case '+' -> repeat(1, UNBOUNDED, start);
                case '?' -> repeat(0, 1, start);
                case '{' -> countedRepeat(start);
                case '\\' -> escape();
                default -> literal(c);
            }
        }
        while (!enclosing.isEmpty()) {
            close();
        }
        long instructions = group.end().instructions;
        long weight = instructions + tableWeight + text.length() / 4
                + captureCount * instructions / CAPTURE_SLOTS_PER_WEIGHT;
        if (weight > MAX_WEIGHT) {
            throw error(TOO_LARGE, text);
        }
        return weight;
    }

    private Node checked(Node node) {
        if (node.height > MAX_HEIGHT) {
            throw error(TOO_DEEP, text);
        }
        if (node.instructions > MAX_WEIGHT || node.emptySteps > MAX_EMPTY_STEPS) {
            throw error(TOO_LARGE, text);
        }
        return node;
    }

    private int next() {
        if (position >= text.length()) {
            return NO_CHARACTER;
        }
        int c = text.codePointAt(position);
        position += Character.charCount(c);
        return c;
    }

    private boolean skip(String prefix) {
        boolean found = text.startsWith(prefix, position);
        position += found ? prefix.length() : 0;
        return found;
    }

    private void skipPast(String end) {
        int found = text.indexOf(end, position);
        position = found < 0 ? text.length() : found + end.length();
    }

    private void open() {
        boolean named = skip("?P<") || skip("?<");
        if (named) {
            skipPast(">");
        }
        Group opened = new Group(named || !skip("?"));
        if (opened.captures) {
            captureCount++;
        } else if (flags() == ')') {
            return;
        }
        if (enclosing.size() == MAX_HEIGHT) {
            throw error(TOO_DEEP, text);
        }
        enclosing.push(group);
        group = opened;
    }

    /** Reads the flags of {@code (?i)} or {@code (?i-s:}, and returns the character that ends them. */
    private int flags() {
        boolean set = true;
        int c = next();
        for (; "imsU-".indexOf(c) >= 0; c = next()) {
            set &= c != '-';
            folds = c == 'i' ? set : folds;
        }
        return c;
    }

    private void close() {
        if (enclosing.isEmpty()) {
            throw error("unexpected )", text);
        }
        Node node = group.end();
        folds = group.foldsOutside;
        group = enclosing.pop();
        group.add(node);
    }

    private void countedRepeat(int start) {
        int min = count();
        int max = skip(",") ? count() : min;
        if (min != UNBOUNDED && skip("}")) {
            repeat(min, max, start);
        } else {
            position = start + 1;
            literal('{');
        }
    }

    /** Reads a repeat count. As in Go, a number with a leading zero is invalid. */
    private int count() {
        int count = UNBOUNDED;
        while (count != 0 && position < text.length() && text.charAt(position) >= '0' && text.charAt(position) <= '9') {
            count = Math.min(Math.max(count, 0) * 10 + text.charAt(position++) - '0', MAX_REPEAT + 1);
        }
        return count;
    }

    private void repeat(int min, int max, int start) {
        if (min > MAX_REPEAT || max > MAX_REPEAT) {
            throw error("invalid repeat count", text.substring(start, position));
        }
        skip("?");
        if (group.last != null) {
            Node repeated = group.last.repeated(min, max);
            if (repeated.repeats > MAX_REPEAT) {
                throw error("invalid repeat count", text.substring(start, position));
            }
            group.last = checked(repeated);
        }
    }

    private void escape() {
        if (skip("Q")) {
            while (position < text.length() && !skip("\\E")) {
                literal(next());
            }
        } else if (skip("A") || skip("z") || skip("b") || skip("B")) {
            group.add(Node.ASSERTION);
        } else {
            literal(escaped());
        }
    }

    /** Reads what follows a backslash. Returns the character, which is exact only for hexadecimal escapes. */
    private int escaped() {
        int c = next();
        if (c == 'p' || c == 'P') {
            tableWeight += WEIGHT_OF_UNICODE_CLASS;
            if (next() == '{') {
                skipPast("}");
            }
            return NO_CHARACTER;
        }
        if (c != 'x') {
            return "dDsSwW".indexOf(c) >= 0 ? NO_CHARACTER : "afnrtv01234567".indexOf(c) >= 0 ? 0 : c;
        }
        boolean braces = skip("{");
        int value = 0;
        for (int digits = 0; (braces || digits < 2) && position < text.length()
                && Character.digit(text.charAt(position), 16) >= 0; digits++) {
            value = Math.min(value * 16 + Character.digit(text.charAt(position++), 16), Character.MAX_CODE_POINT);
        }
        if (braces) {
            skip("}");
        }
        return value;
    }

    private void literal(int c) {
        range(c, c);
        group.add(Node.CHARACTER);
    }

    private void characterClass() {
        skip("^");
        int members = 0;
        for (; position < text.length() && (members == 0 || !skip("]")); members++) {
            if (!skipNamedClass()) {
                int low = classMember();
                boolean isRange = low != NO_CHARACTER && !text.startsWith("-]", position) && skip("-");
                range(low, isRange ? classMember() : low);
            }
        }
        tableWeight += (long) members * members / SQUARED_ITEMS_PER_WEIGHT;
        group.add(Node.CHARACTER);
    }

    /** Skips a class such as {@code [:alpha:]}. */
    private boolean skipNamedClass() {
        if (!text.startsWith("[:", position)) {
            return false;
        }
        int end = text.indexOf(":]", position);
        if (end >= 0) {
            position = end + 2;
        } else {
            tableWeight += text.length() / SQUARED_ITEMS_PER_WEIGHT; // RE2J repeats this failed search for each such bracket
            if (tableWeight > MAX_WEIGHT) {
                throw error(TOO_LARGE, text);
            }
        }
        return end >= 0;
    }

    private int classMember() {
        int c = next();
        return c == '\\' ? escaped() : c;
    }

    private void range(int low, int high) {
        if (!folds || low <= FIRST_FOLDED && high >= LAST_FOLDED) {
            return;
        }
        if (low <= LAST_UNFOLDABLE && high >= FIRST_UNFOLDABLE) {
            throw error("case-insensitive matching of U+1C80 to U+1C88 is not supported", text);
        }
        tableWeight += Math.max(0, Math.min(high, LAST_FOLDED) - low) / FOLDED_CHARACTERS_PER_WEIGHT;
    }
}
