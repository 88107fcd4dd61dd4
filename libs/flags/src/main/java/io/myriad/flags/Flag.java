package io.myriad.flags;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

import io.myriad.api.value.GoDuration;

/**
 * A line of the table.
 *
 * @param section the heading under which it stands in the help
 * @param name without dashes
 * @param type what the help calls its value; {@code bool} for switches
 * @param byDefault the value if none is given; empty: none, or the type's zero
 * @param taken {@code used}; {@code any}, or the harmless values, {@code -} for the default alone; {@code as NAME} for another name of a flag
 * @param text what it does, or why nothing has to be done
 */
public record Flag(String section, String name, String type, String byDefault, String taken, String text) {
    private static final Set<String> LISTS = Set.of("strings", "stringArray", "mapStringString",
            "colonSeparatedMultimapStringString", "namedCertKey");
    private static final String ALIAS = "as ";

    /** Whether something reads it. */
    public boolean isUsed() { return taken.equals("used"); }

    boolean isSwitch() { return type.equals("bool"); }

    /** Whether each time that it is given adds values; of others the last time counts. */
    boolean isList() {
        return LISTS.contains(type);
    }

    /** The name of the flag that this is another name of; its own name if it is none. */
    String target() {
        return taken.startsWith(ALIAS) ? taken.substring(ALIAS.length()) : name;
    }

    boolean truth(String value) {
        Boolean truth = Flags.truth(value);
        if (truth == null) {
            throw InvalidFlagException.expecting("--" + name, value, "true or false");
        }
        return truth;
    }

    /** Whether this value changes nothing. */
    boolean isHarmless(String value) {
        String plain = plain(value);
        return taken.equals("any") || plain.isEmpty() || plain.equals(plain(byDefault))
                || List.of(taken.split(",")).containsAll(List.of(plain.split(",")));
    }

    /** Equal texts for equal values. */
    private String plain(String value) {
        return switch (type) {
            case "bool" -> Boolean.toString(truth(value));
            case "duration" -> {
                try {
                    yield Long.toString(GoDuration.parse(value));
                } catch (IllegalArgumentException wrong) {
                    throw new InvalidFlagException("--" + name + ": " + wrong.getMessage());
                }
            }
            default -> withoutBrackets(value);
        };
    }

    /** Values as Go's programs write them. */
    String shown(List<String> values) {
        String text = String.join(",", values.stream().map(Flag::withoutBrackets).toList());
        return switch (type) {
            case "strings", "stringArray", "namedCertKey", "int32Slice", "stringToString" -> "[" + text + "]";
            case "bool" -> Boolean.toString(truth(text));
            case "duration" -> text.isEmpty() ? "0s" : GoDuration.format(GoDuration.parse(text));
            default -> text;
        };
    }

    static String withoutBrackets(String value) {
        return value.startsWith("[") && value.endsWith("]") ? value.substring(1, value.length() - 1) : value;
    }

    /** How it begins its line of the help. */
    String usage() {
        return (name.length() == 1 ? "  -" + name + ", --" : "      --") + name + (isSwitch() ? "" : " " + type);
    }

    /** What the help says of it. */
    String effect() {
        String suffix = byDefault.isEmpty() || isSwitch() && byDefault.equals("false")
                ? ""
                : " (default " + byDefault + ")";
        return switch (taken) {
            case "used" -> text + suffix;
            case "any" -> "[no effect] " + text + suffix;
            case "-" -> "[default only] " + text + suffix;
            default -> "[only " + String.join(" or ", Arrays.asList(taken.split(","))) + "] " + text + suffix;
        };
    }
}
