package io.myriad.api.value;

/** Compares resourceVersions of one resource, which are decimal numbers without leading zeros. */
public final class ResourceVersions {
    private ResourceVersions() {}

    /** Whether the first resourceVersion is older than the second. */
    public static boolean isOlder(String version, String than) {
        return version.length() == than.length() ? version.compareTo(than) < 0 : version.length() < than.length();
    }
}
