package io.myriad.store.page;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * A committed state of the page file with a count of its readers. The writer retires states that have no readers; a
 * reader that finds a state retired uses the newest one. Thread-safe.
 */
final class FileState {

    private static final int RETIRED = -1;

    private final MetaPage meta;
    private final AtomicInteger readers = new AtomicInteger();

    FileState(MetaPage meta) {
        this.meta = meta;
    }

    MetaPage meta() {
        return meta;
    }

    /** Registers a reader; returns false if the state has been retired. */
    boolean enter() {
        return readers.getAndUpdate(count -> count == RETIRED ? RETIRED : count + 1) != RETIRED;
    }

    void leave() {
        readers.getAndDecrement();
    }

    /** Closes this state to new readers if none is active; returns whether it is retired. */
    boolean retire() {
        return readers.compareAndSet(0, RETIRED);
    }
}
