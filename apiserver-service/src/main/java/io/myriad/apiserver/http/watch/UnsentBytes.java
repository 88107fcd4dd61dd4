package io.myriad.apiserver.http.watch;

import java.util.concurrent.atomic.AtomicLong;

import io.netty.util.concurrent.FastThreadLocal;

/**
 * What the watches of an event loop have written and their clients have not taken yet. While it is much, each watch sends one
 * event after the other: ten thousand watches that begin at once all have a state to send.
 */
final class UnsentBytes {
    private static final int MAX_BYTES = 8 << 20;
    private static final FastThreadLocal<UnsentBytes> OF_LOOP = new FastThreadLocal<>() {
        @Override
        protected UnsentBytes initialValue() {
            return new UnsentBytes();
        }
    };

    private final AtomicLong bytes = new AtomicLong();

    private UnsentBytes() {}

    static UnsentBytes ofThisLoop() {
        return OF_LOOP.get();
    }

    /** Counts what was written, or negatively what has left. Any thread. */
    void add(int more) {
        bytes.addAndGet(more);
    }

    boolean areMany() {
        return bytes.get() >= MAX_BYTES;
    }
}
