package io.myriad.files;

/** Escapes control characters in untrusted text, so that it is safe to print to a terminal. */
public final class ControlCharacters {
    private ControlCharacters() {}

    /** Escapes all control characters, for example as {@code \x1b}. */
    public static String escape(String text) {
        return escape(text, "");
    }

    /** Escapes all control characters except line feeds and tabs. */
    public static String escapeWithinLines(String text) {
        return escape(text, "\n\t");
    }

    private static String escape(String text, String kept) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (Character.isISOControl(character) && kept.indexOf(character) < 0) {
                escaped.append("\\x%02x".formatted((int) character));
            } else {
                escaped.append(character);
            }
        }
        return escaped.toString();
    }
}
