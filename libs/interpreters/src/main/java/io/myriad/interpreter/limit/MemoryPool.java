package io.myriad.interpreter.limit;

import java.util.HashMap;
import java.util.Map;

/**
 * A memory pool, such as the one shared by all sessions and followed logs. Each of those has a small allowance outside the
 * pool, and no namespace can take the whole pool, so ordinary commands work regardless of other users. Thread-safe.
 */
public final class MemoryPool {
    /** The memory that an account may use even if the pool is exhausted. */
    static final long ALLOWANCE_BYTES = 128 << 10;
    private static final double NAMESPACE_SHARE = 0.75;

    private final long capacity;
    private final long allowance;
    private final Map<String, Long> byNamespace = new HashMap<>();
    private long used;

    /** Creates a pool with the given capacity in bytes, and the default allowance. */
    public MemoryPool(long capacity) {
        this(capacity, ALLOWANCE_BYTES);
    }

    /** @param allowance the bytes that each account has outside the pool; 0 unless the number of accounts is limited */
    public MemoryPool(long capacity, long allowance) {
        this.capacity = capacity;
        this.allowance = allowance;
    }

    /** Returns the bytes that are taken from the pool. */
    public synchronized long used() {
        return used;
    }

    /** Opens an account for one session, log or volume. */
    public Account open(String namespace) {
        return new Account(namespace);
    }

    private synchronized boolean change(String namespace, long bytes) {
        long own = byNamespace.getOrDefault(namespace, 0L) + bytes;
        if (bytes > 0 && (used + bytes > capacity || own > capacity * NAMESPACE_SHARE)) {
            return false;
        }
        used += bytes;
        byNamespace.compute(namespace, (key, before) -> own == 0 ? null : own);
        return true;
    }

    /** The memory usage of one session, log or volume. */
    public final class Account implements AutoCloseable {
        private final String namespace;
        private long bytes;
        private boolean closed;

        private Account(String namespace) {
            this.namespace = namespace;
        }

        /** Reserves more bytes, or frees them if negative. Returns false if they are not available. */
        public synchronized boolean reserve(long more) {
            if (closed || !change(namespace, pooled(bytes + more) - pooled(bytes))) {
                return false;
            }
            bytes += more;
            return true;
        }

        /** Returns the bytes that are reserved. */
        public synchronized long bytes() {
            return bytes;
        }

        private long pooled(long total) {
            return Math.max(0, total - allowance);
        }

        @Override
        public synchronized void close() {
            reserve(-bytes);
            closed = true;
        }
    }
}
