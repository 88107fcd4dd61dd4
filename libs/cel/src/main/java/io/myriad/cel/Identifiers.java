package io.myriad.cel;

import java.util.Set;

/** Escapes field names that are not valid CEL identifiers. */
public final class Identifiers {
    private static final Set<String> KEYWORDS = Set.of("true", "false", "null", "in", "as", "break", "const",
            "continue", "else", "for", "function", "if", "import", "let", "loop", "package", "namespace", "return",
            "var", "void", "while");

    private Identifiers() {}

    /**
     * Whether a field named like a reserved word can also be selected without escaping, as in {@code self.namespace}.
     */
    static boolean isSelectableUnescaped(String name) {
        return switch (name) {
            case "true", "false", "null", "in" -> false;
            default -> KEYWORDS.contains(name);
        };
    }

    /** Escapes a field name to a CEL identifier; returns an empty string if that is not possible. */
    public static String escape(String name) {
        if (KEYWORDS.contains(name)) {
            return "__" + name + "__";
        }
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c == '_';
            if (c == '_' && name.startsWith("__", i)) {
                out.append("__underscores__");
                i++;
            } else if (letter || c >= '0' && c <= '9' && i > 0) {
                out.append(c);
            } else if (c == '.') {
                out.append("__dot__");
            } else if (c == '-') {
                out.append("__dash__");
            } else if (c == '/') {
                out.append("__slash__");
            } else {
                return "";
            }
        }
        return out.toString();
    }
}
