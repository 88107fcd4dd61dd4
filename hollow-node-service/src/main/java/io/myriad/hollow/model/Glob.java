package io.myriad.hollow.model;

import java.util.List;

/** A pattern in which each asterisk matches any sequence of characters. */
record Glob(List<String> literals) {
    static Glob of(String pattern) {
        return new Glob(List.of(pattern.split("\\*", -1)));
    }

    /** Matches each literal at its first occurrence, without backtracking. */
    boolean matches(String text) {
        if (literals.size() == 1) {
            return text.equals(literals.getFirst());
        }
        int end = text.length() - literals.getLast().length();
        int at = literals.getFirst().length();
        if (at > end || !text.startsWith(literals.getFirst()) || !text.endsWith(literals.getLast())) {
            return false;
        }
        for (String literal : literals.subList(1, literals.size() - 1)) {
            int found = text.indexOf(literal, at, end);
            if (found < 0) {
                return false;
            }
            at = found + literal.length();
        }
        return true;
    }
}
