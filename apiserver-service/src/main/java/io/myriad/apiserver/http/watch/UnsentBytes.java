package io.myriad.apiserver.http.watch;

import java.util.concurrent.atomic.AtomicLong;

import io.netty.util.concurrent.FastThreadLocal;

/**
 * The bytes that the watches of an event loop have written but not yet sent. Above a limit, each watch has only one
 * event in flight, which bounds memory when 10,000 watches send their initial events at once.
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

    /** Adds written bytes, or subtracts sent ones if negative. May be called from any thread. */
    void add(int more) {
        bytes.addAndGet(more);
    }

    boolean exceedsLimit() {
        return bytes.get() >= MAX_BYTES;
    }
}
