package io.myriad.control.events;

import java.util.Collection;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/** The reasons of the Events that this process records: all, unless a program that embeds the services reads only some. */
public final class RecordedReasons {
    private static volatile @Nullable Set<String> only;

    private RecordedReasons() {}

    public static void restrictTo(Collection<String> reasons) {
        only = Set.copyOf(reasons);
    }

    public static boolean include(String reason) {
        Set<String> reasons = only;
        return reasons == null || reasons.contains(reason);
    }
}
