package io.myriad.apiserver.registry;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.WriteFailedException;

/**
 * The retry loop of updates. An update is first applied to the cached object, and repeated on the current one only after
 * a conflict, so that a typical update takes a single round trip to the store.
 */
public final class OptimisticUpdate {
    /** The maximum number of attempts on conflicts, before the conflict is returned to the client. */
    private static final int MAX_ATTEMPTS = 32;

    /** One attempt of an update. */
    public interface Attempt<T> {
        /**
         * Returns the result, or null on a conflict.
         *
         * @param current the object, or null if there is none
         */
        @Nullable
        T apply(@Nullable CachedObject current);
    }

    private OptimisticUpdate() {}

    /** Repeats an attempt until it has no conflict. A write that may have been applied is never repeated. */
    public static <T> T run(ServedResource resource, String namespace, String name, Attempt<T> attempt) {
        CachedObject current = resource.storage().get(namespace, name, "0");
        for (int number = 1; number <= MAX_ATTEMPTS; number++) {
            boolean fresh = number > 1;
            StatusException failure = null;
            try {
                T result = attempt.apply(current);
                if (result != null) {
                    return result;
                }
            } catch (StatusException e) {
                if (fresh || e instanceof WriteFailedException) {
                    throw e;
                }
                failure = e;
            }
            CachedObject newer = resource.storage().get(namespace, name, "");
            // A failure may be due to a stale cached object, so it is reported only if that was current.
            if (failure != null && sameVersion(newer, current)) {
                throw failure;
            }
            current = newer;
        }
        throw new StatusException(Status.conflict(resource.groupResource(), name, Updater.OPTIMISTIC_LOCK));
    }

    private static boolean sameVersion(@Nullable CachedObject one, @Nullable CachedObject other) {
        return one == null ? other == null : (other != null && one.resourceVersion() == other.resourceVersion());
    }
}
