package io.myriad.api;

import java.util.List;

/**
 * The error of an API server whose watch cache no longer follows the store. Its code is 429, after which client-go
 * resumes a watch; after 503 it would relist. Its cause tells Myriad's clients to try another server at once.
 */
public final class StaleCache {
    private static final Status.Cause CAUSE = new Status.Cause("WatchCacheStale", "The watch cache is stale", "");
    private static final int RETRY_AFTER_SECONDS = 1;

    private StaleCache() {}

    public static Status status(String groupResource) {
        return new Status(StatusReason.TOO_MANY_REQUESTS.code(), StatusReason.TOO_MANY_REQUESTS,
                "the watch cache for " + groupResource + " is stale, because this API server receives no changes from"
                        + " the store: try again later, or use another API server",
                new Status.Details("", "", "", "", List.of(CAUSE), RETRY_AFTER_SECONDS));
    }

    public static boolean isCauseOf(Status status) {
        Status.Details details = status.details();
        return details != null && details.causes().stream().anyMatch(cause -> cause.reason().equals(CAUSE.reason()));
    }
}
