package io.myriad.apiserver.share;

import java.util.ArrayDeque;
import java.util.Deque;

/** The paginated lists of one flow whose clients have a page, and are expected to ask for the next. Not thread-safe. */
final class PausedLists {
    /** Far above the number from which further lists wait. */
    private static final int MAX_LISTS = 256;

    /** @param continued whether its client has asked for more than the first page */
    private record Paused(long resourceVersion, boolean continued, long deadlineNanos) {}

    private final Deque<Paused> lists = new ArrayDeque<>();

    /** @param deadlineNanos the time from which the list counts as abandoned; later than those of earlier calls */
    void add(long resourceVersion, boolean continued, long deadlineNanos) {
        if (lists.size() == MAX_LISTS) {
            lists.removeFirst();
        }
        lists.addLast(new Paused(resourceVersion, continued, deadlineNanos));
    }

    /** Removes one list of a resource version, whose next page has been requested. */
    void resume(long resourceVersion) {
        lists.stream().filter(list -> list.resourceVersion == resourceVersion).findFirst().ifPresent(lists::remove);
    }

    void removeAbandoned(long nowNanos) {
        while (!lists.isEmpty() && nowNanos - lists.getFirst().deadlineNanos >= 0) {
            lists.removeFirst();
        }
    }

    int size() {
        return lists.size();
    }

    boolean isAnyContinued() { return lists.stream().anyMatch(Paused::continued); }
}
