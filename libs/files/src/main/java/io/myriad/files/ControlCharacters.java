package io.myriad.files;

/** Makes others' text safe for terminals, which obey the control characters in it. */
public final class ControlCharacters {
    private ControlCharacters() {}

    /** The text with each control character written as an escape, such as {@code \x1b}. */
    public static String escape(String text) {
        return escape(text, "");
    }

    /** The same, but line feeds and tabs stay. */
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
