package io.myriad.testserver;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.storage.WatchCursor;

/** The watches of tests, which can be ended as if they had fallen behind the event history. */
final class OpenWatches {
    private final Set<ExpiringCursor> open = ConcurrentHashMap.newKeySet();

    WatchCursor add(RequestInfo request, WatchCursor cursor, Runnable onReady) {
        ExpiringCursor expiring = new ExpiringCursor(request, cursor, onReady);
        open.add(expiring);
        return expiring;
    }

    /** Returns the number of watches that were ended. */
    int expire(ResourceMatcher matcher) {
        int count = 0;
        // A copy, so that the watch with which a client replaces an expired one stays open.
        for (ExpiringCursor cursor : List.copyOf(open)) {
            if (matcher.matches(cursor.request) && open.remove(cursor)) {
                cursor.expired = true;
                cursor.onReady.run();
                count++;
            }
        }
        return count;
    }

    private final class ExpiringCursor implements WatchCursor {
        private final RequestInfo request;
        private final WatchCursor cursor;
        private final Runnable onReady;
        private volatile boolean expired;
        private boolean ended;

        ExpiringCursor(RequestInfo request, WatchCursor cursor, Runnable onReady) {
            this.request = request;
            this.cursor = cursor;
            this.onReady = onReady;
        }

        @Override
        public @Nullable Event poll() {
            if (ended) {
                return null;
            }
            ended = expired;
            return ended
                    ? new Event(EventType.ERROR, null, 0, false,
                            Status.of(StatusReason.EXPIRED, "too old resource version"))
                    : cursor.poll();
        }

        @Override
        public @Nullable Event bookmark() {
            return expired ? null : cursor.bookmark();
        }

        @Override
        public void close() {
            open.remove(this);
            cursor.close();
        }
    }
}
