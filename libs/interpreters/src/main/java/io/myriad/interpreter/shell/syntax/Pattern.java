package io.myriad.interpreter.shell.syntax;

import io.myriad.interpreter.limit.Budget;

/** Shell patterns with {@code *}, {@code ?} and {@code [...]}. A backslash escapes the next character. */
public final class Pattern {
    private static final String SPECIAL = "*?[]\\!-^";

    /** Maximum length of a character class name, including its brackets and colons. */
    private static final int CLASS_LENGTH_MAX = 16;

    private Pattern() {}

    /** Escapes a text, so that the resulting pattern matches it literally. */
    public static String quote(String text) {
        StringBuilder quoted = new StringBuilder();
        for (char c : text.toCharArray()) {
            if (SPECIAL.indexOf(c) >= 0) {
                quoted.append('\\');
            }
            quoted.append(c);
        }
        return quoted.toString();
    }

    /** Removes the escaping backslashes from a pattern. */
    public static String unquote(String pattern) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < pattern.length(); i++) {
            if (pattern.charAt(i) == '\\' && i + 1 < pattern.length()) {
                i++;
            }
            text.append(pattern.charAt(i));
        }
        return text.toString();
    }

    /** Whether a pattern has an unescaped wildcard. */
    public static boolean isSpecial(String pattern) {
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            if (c == '*' || c == '?' || c == '[' && i + 1 < pattern.length()) {
                return true;
            }
            i += c == '\\' ? 1 : 0;
        }
        return false;
    }

    /**
     * Matches a text. A star first matches as little as possible and grows on a mismatch; only the last star needs
     * backtracking.
     */
    public static boolean matches(String pattern, String text, Budget budget) {
        budget.spend(pattern.length());
        int p = 0;
        int t = 0;
        int star = -1;
        int starText = 0;
        while (t < text.length()) {
            budget.spend(1);
            if (p < pattern.length() && pattern.charAt(p) == '*') {
                star = p++;
                starText = t;
                continue;
            }
            int next = p < pattern.length() ? matchOne(pattern, p, text.charAt(t), budget) : -1;
            if (next >= 0) {
                p = next;
                t++;
            } else if (star >= 0) {
                p = star + 1;
                t = ++starText;
            } else {
                return false;
            }
        }
        while (p < pattern.length() && pattern.charAt(p) == '*') {
            p++;
        }
        return p == pattern.length();
    }

    /** Matches one character. Returns the next position in the pattern, or -1 on a mismatch. */
    private static int matchOne(String pattern, int at, char c, Budget budget) {
        char first = pattern.charAt(at);
        if (first == '?') {
            return at + 1;
        }
        int end = first == '[' ? endOfSet(pattern, at, budget) : -1;
        if (end > 0) {
            return isInSet(pattern, at + 1, end, c) ? end + 1 : -1;
        }
        int literal = first == '\\' && at + 1 < pattern.length() ? at + 1 : at;
        return pattern.charAt(literal) == c ? literal + 1 : -1;
    }

    /** Returns the index of the closing bracket, or -1 if the opening bracket is a literal. */
    private static int endOfSet(String pattern, int at, Budget budget) {
        int i = at + 1;
        i += i < pattern.length() && isNegation(pattern.charAt(i)) ? 1 : 0;
        for (int first = i; i < pattern.length(); i++) {
            budget.spend(2);
            if (pattern.charAt(i) == ']' && i > first) {
                return i;
            }
            int close = endOfClass(pattern, i);
            if (close > 0) {
                i = close + 1;
            } else if (pattern.charAt(i) == '\\') {
                i++;
            }
        }
        return -1;
    }

    /**
     * Returns the index of the closing colon of a class such as {@code [:alpha:]} that starts at this position, or -1.
     */
    private static int endOfClass(String pattern, int at) {
        return pattern.startsWith("[:", at)
                ? pattern.indexOf(":]", at + 2, Math.min(pattern.length(), at + CLASS_LENGTH_MAX))
                : -1;
    }

    private static boolean isNegation(char c) {
        return c == '!' || c == '^';
    }

    private static boolean isInSet(String pattern, int from, int end, char c) {
        boolean negated = isNegation(pattern.charAt(from));
        boolean found = false;
        for (int i = negated ? from + 1 : from; i < end; i++) {
            int close = endOfClass(pattern, i);
            if (close > 0 && close < end) {
                found |= isOfClass(pattern.substring(i + 2, close), c);
                i = close + 1;
                continue;
            }
            i += pattern.charAt(i) == '\\' ? 1 : 0;
            char low = pattern.charAt(i);
            char high = low;
            if (i + 2 < end && pattern.charAt(i + 1) == '-') {
                i += pattern.charAt(i + 2) == '\\' ? 3 : 2;
                high = pattern.charAt(i);
            }
            found |= low <= c && c <= high;
        }
        return found != negated;
    }

    private static boolean isOfClass(String name, char c) {
        return c < 128 && switch (name) {
            case "alpha" -> Character.isLetter(c);
            case "digit" -> Character.isDigit(c);
            case "alnum" -> Character.isLetterOrDigit(c);
            case "lower" -> Character.isLowerCase(c);
            case "upper" -> Character.isUpperCase(c);
            case "space" -> Character.isWhitespace(c);
            case "blank" -> c == ' ' || c == '\t';
            case "punct" -> c > ' ' && c < 127 && !Character.isLetterOrDigit(c);
            case "xdigit" -> Character.digit(c, 16) >= 0;
            default -> false;
        };
    }
}
