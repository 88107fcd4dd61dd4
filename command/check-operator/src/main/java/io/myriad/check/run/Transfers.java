package io.myriad.check.run;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.WatchCursor;
import io.myriad.check.model.Run;

/** Counts what the operator's lists and watches deliver. Thread-safe. */
final class Transfers {
    /** An operator can make up a new selector for each request; those beyond this number are not counted. */
    private static final int MAX_KEYS = 10_000;
    private static final int MAX_PENDING_LISTS = 1_000;

    private final Map<Run.Transfer, Long> bytes = new HashMap<>();
    /** A list knows its size only after the status has been sent. */
    private final Map<HttpCall, Run.Transfer> pendingLists = new HashMap<>();
    private final Set<String> changing = new TreeSet<>();
    /** The resource of each open watch. */
    private final Map<WatchCursor, String> open = new HashMap<>();
    private boolean truncated;
    private long watchOpenedNanos = System.nanoTime();

    static String selectorOf(HttpCall call) {
        return Stream.of("labelSelector", "fieldSelector").map(call.query()::text).filter(text -> !text.isEmpty())
                .collect(Collectors.joining(","));
    }

    private static Run.Transfer keyOf(HttpCall call, RequestInfo info) {
        return new Run.Transfer(Recording.keyOf(info).named(""), selectorOf(call),
                call.header("Accept").contains("as=PartialObjectMetadata"));
    }

    synchronized void listed(HttpCall call, RequestInfo info) {
        addCompletedLists();
        if (pendingLists.size() < MAX_PENDING_LISTS) {
            pendingLists.put(call, keyOf(call, info));
        } else {
            truncated = true;
        }
    }

    private void addCompletedLists() {
        for (HttpCall call : List.copyOf(pendingLists.keySet())) {
            if (call.sentBytes() > 0) {
                add(Objects.requireNonNull(pendingLists.remove(call)), call.sentBytes());
            }
        }
    }

    private void add(Run.Transfer key, long count) {
        if (bytes.size() < MAX_KEYS || bytes.containsKey(key)) {
            bytes.merge(key, count, Long::sum);
        } else {
            truncated = true;
        }
    }

    private synchronized void delivered(Run.Transfer key, CachedObject object) {
        add(key, object.bytes().length);
        changing.add(key.collection().groupResource());
    }

    /** Returns a cursor that counts the events of another. */
    synchronized WatchCursor count(HttpCall call, RequestInfo info, WatchCursor cursor) {
        Run.Transfer key = keyOf(call, info);
        open.put(cursor, key.collection().groupResource());
        watchOpenedNanos = System.nanoTime();
        return new WatchCursor() {
            @Override
            public @Nullable Event poll() {
                Event event = cursor.poll();
                if (event != null && event.object() != null) {
                    delivered(key, event.object());
                }
                return event;
            }

            @Override
            public @Nullable Event bookmark() {
                return cursor.bookmark();
            }

            @Override
            public void close() {
                closed(cursor);
                cursor.close();
            }
        };
    }

    private synchronized void closed(WatchCursor cursor) {
        open.remove(cursor);
    }

    synchronized int openWatches() {
        return open.size();
    }

    synchronized Set<String> watchedResources() {
        return Set.copyOf(open.values());
    }

    /** Stops counting the open watches, whose connections are about to break. */
    synchronized void forgetWatches() {
        open.clear();
    }

    synchronized Duration sinceWatchOpened() {
        return Duration.ofNanos(System.nanoTime() - watchOpenedNanos);
    }

    /** Returns the resources whose watches have delivered objects since {@link #forgetChanges}. */
    synchronized Set<String> changingResources() {
        return Set.copyOf(changing);
    }

    synchronized void forgetChanges() {
        changing.clear();
    }

    /** Whether a list or watch exceeded the limits, and was not counted. */
    synchronized boolean isTruncated() {
        return truncated;
    }

    synchronized Map<Run.Transfer, Long> bytes() {
        addCompletedLists();
        return Map.copyOf(bytes);
    }
}
