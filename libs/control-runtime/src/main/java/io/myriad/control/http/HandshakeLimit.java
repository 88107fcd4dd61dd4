package io.myriad.control.http;

import java.util.concurrent.Semaphore;

/**
 * Limits the connections that a group of clients establishes at the same time. Without a limit, the TLS handshakes of
 * thousands of clients in one process would compete for the processors until all of them time out. Thread-safe.
 */
public final class HandshakeLimit {
    /** No limit. */
    public static final HandshakeLimit NONE = new HandshakeLimit(Integer.MAX_VALUE);

    private final Semaphore permits;

    public HandshakeLimit(int handshakesMax) {
        this.permits = new Semaphore(handshakesMax, true);
    }

    /** Blocks until a connection may be established. Callers proceed in FIFO order. */
    void acquire() {
        permits.acquireUninterruptibly();
    }

    /** Returns the number of connections that wait for their turn. */
    int waiting() {
        return permits.getQueueLength();
    }

    /** Called once for each {@link #acquire}, when the connection is established or has failed. */
    void release() {
        permits.release();
    }
}
