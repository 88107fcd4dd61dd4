package io.myriad.flags;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.GoDuration;

/**
 * A row of the flag table.
 *
 * @param section its heading in the help
 * @param name the name without dashes
 * @param type the type of its value, as the help shows it
 * @param byDefault the default; empty for none, or for the zero value
 * @param taken {@code used} if the flag has an effect; {@code any} if all values are ignored; the supported values, or
 *         {@code -} for only the default; or {@code as NAME} for an alias
 * @param text the description, or the reason why the flag has no effect
 */
public record Flag(String section, String name, String type, String byDefault, String taken, String text) {
    private static final Set<String> LISTS = Set.of("strings", "stringArray", "mapStringString",
            "colonSeparatedMultimapStringString", "namedCertKey");
    private static final String ALIAS = "as ";

    /** Whether the flag has an effect. */
    public boolean isUsed() { return taken.equals("used"); }

    /** Whether the flag belongs to an earlier upstream version; such flags are accepted but not listed in the help. */
    public boolean isFormer() {
        return section.equals(FlagTable.FORMER);
    }

    boolean isSwitch() { return type.equals("bool"); }

    /** Whether repeating the flag adds values. For other flags the last value wins. */
    public boolean isList() {
        return LISTS.contains(type);
    }

    /** Returns the name of the flag that this is an alias of, or else its own name. */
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

    /** Whether a flag without effect accepts this value. */
    boolean isHarmless(String value) {
        String plain = plain(value);
        return taken.equals("any") || plain.isEmpty() || plain.equals(plain(byDefault))
                || List.of(taken.split(",")).containsAll(List.of(plain.split(",")));
    }

    /** Returns a canonical form of a value. */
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

    /** Formats values as Go's flag library does. */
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

    /** Returns the name and type, which begin the flag's line in the help. */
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
