package io.myriad.apiserver.custom;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Orders API versions by priority: stable versions first, then beta and alpha, newer ones before older ones; other
 * names come last, in alphabetical order.
 */
final class VersionOrder {
    private static final Pattern VERSION = Pattern.compile("v([0-9]{1,18})(?:(alpha|beta)([0-9]{1,18}))?");

    private VersionOrder() {}

    /** Compares API versions; negative if {@code one} has the higher priority. */
    static int compare(String one, String other) {
        Matcher first = VERSION.matcher(one);
        Matcher second = VERSION.matcher(other);
        boolean known = first.matches();
        if (known != second.matches()) {
            return known ? -1 : 1;
        }
        if (!known) {
            return one.compareTo(other);
        }
        int byLevel = Integer.compare(level(second), level(first));
        int byMajor = Long.compare(Long.parseLong(second.group(1)), Long.parseLong(first.group(1)));
        return byLevel != 0 ? byLevel : byMajor != 0 ? byMajor : Long.compare(minor(second), minor(first));
    }

    private static int level(Matcher version) {
        return version.group(2) == null ? 2 : version.group(2).equals("beta") ? 1 : 0;
    }

    private static long minor(Matcher version) {
        return version.group(3) == null ? 0 : Long.parseLong(version.group(3));
    }
}
