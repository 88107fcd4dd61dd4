package io.myriad.apiserver.kind.core.pod;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses image names as container runtimes do. */
final class ImageReference {
    private static final int NAME_LIMIT = 255;
    private static final String PART = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
    /** The first component is a registry host if it has a dot, a port or upper-case letters, or is localhost. */
    private static final Pattern REFERENCE = Pattern.compile("(?<name>(?:(?:localhost|(?=[^/]*[.:A-Z])"
            + "(?:[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?(?:\\.[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?)*"
            + "|\\[[0-9a-fA-F:]+]))(?::[0-9]+)?/)?" + PART + "(?:/" + PART + ")*)(?::(?<tag>\\w[\\w.-]{0,127}))?"
            + "(?<digest>@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?");
    /** An image ID, which is not a valid reference although it matches the syntax. */
    private static final Pattern IDENTIFIER = Pattern.compile("[a-f0-9]{64}");

    private ImageReference() {}

    /**
     * Returns the default pull policy: {@code Always} for the tag {@code latest}, which is also implied without a tag.
     */
    static String pullPolicy(String image) {
        Matcher matcher = REFERENCE.matcher(image);
        if (image.length() > NAME_LIMIT * 2 || !matcher.matches() || matcher.group("name").length() > NAME_LIMIT
                || IDENTIFIER.matcher(image).matches()) {
            return "IfNotPresent";
        }
        String tag = matcher.group("tag");
        boolean latest = tag == null ? matcher.group("digest") == null : tag.equals("latest");
        return latest ? "Always" : "IfNotPresent";
    }
}
