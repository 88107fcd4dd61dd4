package io.myriad.check.model;

import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** Shortens enumerations for reports. */
public final class Listing {
    private Listing() {}

    /** Returns the first items, and the number of the others. */
    public static String of(Collection<?> items, int limit) {
        return items.stream().limit(limit).map(Object::toString).collect(Collectors.joining(", "))
                + (items.size() > limit ? " and " + (items.size() - limit) + " more" : "");
    }

    /** Returns a number with a noun whose plural ends with s. */
    public static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }
}
