package io.myriad.apiserver.http.watch;

import org.jspecify.annotations.Nullable;

/** Holds the callbacks of a cursor until its watch is being served. */
public final class WatchSlot {
    private final WatchLoops loops;
    private volatile @Nullable WatchResponse response;

    public WatchSlot(WatchLoops loops) {
        this.loops = loops;
    }

    /** The cursor may have events. What comes before {@link #fill} is not lost: a watch asks for a turn when it starts. */
    public void ready() {
        WatchResponse current = response;
        if (current != null) {
            loops.ask(current);
        }
    }

    public void fill(WatchResponse filled) {
        response = filled;
    }
}
