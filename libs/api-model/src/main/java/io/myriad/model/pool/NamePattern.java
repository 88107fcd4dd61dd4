package io.myriad.model.pool;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of a pool's nodes, such as {@code gpu-{zone}-{index:3}}.
 *
 * @param before the text before the index; like {@code after}, it may contain {@code {zone}}
 * @param digits the number of digits to which the index is padded with zeros
 */
public record NamePattern(String before, int digits, String after) {
    static final String ZONE = "{zone}";
    private static final Pattern SYNTAX = Pattern.compile("(.*?)\\{index(?::([1-9]))?}(.*)");

    /** Returns the pattern of a prefix that is followed by the index. */
    public static NamePattern ofPrefix(String prefix) {
        return new NamePattern(prefix, 1, "");
    }

    static NamePattern read(Field field) {
        Matcher parts = SYNTAX.matcher(field.text());
        field.check(field.text(),
                parts.matches() && (parts.group(1) + " " + parts.group(3)).replace(ZONE, "").indexOf('{') < 0,
                "must contain {index} or {index:DIGITS} once, and may contain {zone}, as in gpu-{zone}-{index:3}");
        return new NamePattern(parts.group(1), parts.group(2) == null ? 1 : Integer.parseInt(parts.group(2)),
                parts.group(3));
    }

    String name(int index, String zone) {
        String number = Integer.toString(index);
        return before.replace(ZONE, zone) + "0".repeat(Math.max(0, digits - number.length())) + number
                + after.replace(ZONE, zone);
    }

    @Override
    public String toString() {
        return before + (digits == 1 ? "{index}" : "{index:" + digits + "}") + after;
    }
}
