package io.myriad.flags;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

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

    /** Whether the flag belongs to an earlier upstream version; such flags are accepted but not listed in the help. */
    public boolean isFormer() {
        return section.equals(FlagTable.FORMER);
    }

    boolean isSwitch() { return type.equals("bool"); }

    /** Whether each time that it is given adds values; of others the last time counts. */
    public boolean isList() {
        return LISTS.contains(type);
    }

    /** The name of the flag that this is another name of; its own name if it is none. */
    public String target() {
        return taken.startsWith(ALIAS) ? taken.substring(ALIAS.length()) : name;
    }

    boolean truth(String value) {
        Boolean truth = FlagValues.parseBoolean(value);
        if (truth == null) {
            throw InvalidFlagException.expecting("--" + name, value, "true or false");
        }
        return truth;
    }

    /**
     * Converts values to the flag's type.
     *
     * @param given the values that were set, or null for the default
     */
    Object parse(@Nullable List<String> given) {
        String flag = "--" + name;
        String defaultValue = isList() ? withoutBrackets(byDefault) : byDefault;
        List<String> all = given != null ? given : defaultValue.isEmpty() ? List.of() : List.of(defaultValue);
        String last = all.isEmpty() ? "" : all.getLast();
        return switch (type) {
            case "bool" -> truth(last);
            case "int", "Level" -> FlagValues.parseLong(flag, last.isEmpty() ? byDefault : last);
            case "float", "float32" -> FlagValues.parseDouble(flag, last);
            case "duration" -> FlagValues.parseDuration(flag, last);
            case "urls" -> split(all).map(url -> FlagValues.parseUrl(flag, url)).toList();
            case "stringArray", "namedCertKey" -> List.copyOf(all);
            default -> isList() ? split(all).toList() : last;
        };
    }

    private static Stream<String> split(List<String> values) {
        return values.stream().flatMap(value -> Arrays.stream(value.split(","))).map(String::strip)
                .filter(part -> !part.isEmpty());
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
                } catch (IllegalArgumentException e) {
                    throw new InvalidFlagException("--" + name + ": " + e.getMessage());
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

    /** Returns the description, marked if the flag has no effect or accepts only some values. */
    public String description() {
        if (!target().equals(name)) {
            return "[same as --" + target() + "] " + text;
        }
        return switch (taken) {
            case "used" -> text;
            case "any" -> "[no effect] " + text;
            case "-" -> "[default only] " + text;
            default -> "[only " + String.join(" or ", Arrays.asList(taken.split(","))) + "] " + text;
        };
    }

    /** Returns the text of the help: the description and the default. */
    String effect() {
        boolean zero = byDefault.isEmpty() || (isSwitch() && byDefault.equals("false"));
        return description() + (zero ? "" : " (default " + byDefault + ")");
    }
}
