package io.myriad.apiserver.http.watch;

import org.jspecify.annotations.Nullable;

/** Holds the callbacks of a cursor until its watch is being served. */
public final class WatchSlot {
    private final WatchLoops loops;
    private volatile @Nullable WatchResponse response;

    public WatchSlot(WatchLoops loops) {
        this.loops = loops;
    }

    /**
     * Signals that the cursor may have events. Signals before {@link #fill} are not lost, since a watch polls on start.
     */
    public void ready() {
        WatchResponse current = response;
        if (current != null) {
            loops.scheduleForEvents(current);
        }
    }

    public void fill(WatchResponse filled) {
        response = filled;
    }
}
