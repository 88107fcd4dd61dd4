package io.myriad.apiserver.aggregation;

import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the aggregated APIs.
 *
 * @param generation changes whenever they do
 * @param all the APIs, sorted by group and version priority
 */
public record Extensions(long generation, List<Extension> all) {
    private static final Comparator<Extension> BY_PRIORITY = Comparator
            .comparingInt((Extension one) -> -one.api().groupPriority()).thenComparing(one -> one.api().group())
            .thenComparingInt(one -> -one.api().versionPriority()).thenComparing(one -> one.api().version());
    public static final Extensions NONE = new Extensions(0, List.of());

    public Extensions {
        all = all.stream().sorted(BY_PRIORITY).toList();
    }

    /** Returns the extension API of a group version, or null. */
    public @Nullable Extension find(String group, String version) {
        for (Extension extension : all) {
            if (extension.api().group().equals(group) && extension.api().version().equals(version)) {
                return extension;
            }
        }
        return null;
    }
}
