package io.myriad.interpreter.shell;

/** Splits a line into fields one at a time, as {@code read} does. */
final class Fields {
    private final String separators;
    private final String line;
    private int at;

    Fields(String line, String separators) {
        this.separators = separators;
        this.line = line;
        skipBlanks();
    }

    /** Returns the work to charge for scanning a text for separators. */
    static long work(String text, String separators) {
        return (long) text.length() * (separators.length() / 16);
    }

    private boolean separates(int index) {
        return separators.indexOf(line.charAt(index)) >= 0;
    }

    private boolean isBlank(int index) {
        return Character.isWhitespace(line.charAt(index)) && separates(index);
    }

    private void skipBlanks() {
        while (at < line.length() && isBlank(at)) {
            at++;
        }
    }

    /** Returns the next field, or empty if there is none. */
    String next() {
        int start = at;
        while (at < line.length() && !separates(at)) {
            at++;
        }
        String field = line.substring(start, at);
        skipBlanks();
        if (at < line.length() && separates(at)) {
            at++;
            skipBlanks();
        }
        return field;
    }

    /** Returns the rest of the line without trailing whitespace. */
    String rest() {
        int end = line.length();
        while (end > at && isBlank(end - 1)) {
            end--;
        }
        return line.substring(at, end);
    }
}
