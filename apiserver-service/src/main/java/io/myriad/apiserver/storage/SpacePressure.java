package io.myriad.apiserver.storage;

import java.util.concurrent.atomic.AtomicBoolean;
/** Decides from the outcomes of writes when a full store needs a compaction outside the schedule. Thread-safe. */
final class SpacePressure {
    private final AtomicBoolean wanted = new AtomicBoolean();
    private volatile boolean full;

    /**
     * Records a write that was rejected for lack of space. Repeated creations request nothing, because a store that still
     * accepts updates would then keep too little history for a watch cache to load.
     */
    void rejected(boolean creation) {
        if (!full || !creation) {
            full = true;
            wanted.set(true);
        }
    }

    void created() {
        if (full) {
            full = false;
        }
    }

    void deleted() {
        if (full) {
            wanted.set(true);
        }
    }

    /** Whether a compaction has been requested since the last call. */
    boolean take() {
        return wanted.getAndSet(false);
    }
}
