package io.myriad.apiserver.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

import org.jspecify.annotations.Nullable;

/**
 * The HTTP/1.1 client of the proxy and of webhooks, with a pool of idle connections. The JDK's client cannot take its place: it does
 * not switch protocols, and sends neither UTF-8 in headers nor a {@code Host} of the caller's choice. Thread-safe.
 */
public final class BackendClient implements AutoCloseable {
    private static final int MAX_IDLE_CONNECTIONS = 64;
    private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(30);

    private record Idle(BackendConnection connection, long sinceNanos) {}

    /** The idle connections, most recently used first. */
    private final Deque<Idle> idle = new ArrayDeque<>();
    private final boolean isolated;
    private boolean closed;

    /** Creates a client, which connects only to the loopback interface if it is isolated. */
    public BackendClient(boolean isolated) {
        this.isolated = isolated;
    }

    void requireAllowed(Backend backend) throws IOException {
        InetAddress address = backend.address().getAddress();
        if (isolated && (address == null || !address.isLoopbackAddress())) {
            throw new IOException("the API server has --isolated, and does not connect to " + backend.authority()
                    + "; remove that flag if this copy may contact the original's nodes and webhooks");
        }
    }

    /** Prepares one request to a backend. The caller closes the exchange. */
    public Exchange exchange(Backend backend) {
        return new Exchange(this, backend);
    }

    /** Takes an idle connection out of the pool; null if there is none. */
    synchronized @Nullable BackendConnection take(Backend backend) {
        evict();
        for (Iterator<Idle> all = idle.iterator(); all.hasNext();) {
            BackendConnection connection = all.next().connection;
            if (connection.backend().equals(backend)) {
                all.remove();
                return connection;
            }
        }
        return null;
    }

    synchronized void release(BackendConnection connection) {
        idle.addFirst(new Idle(connection, System.nanoTime()));
        evict();
    }

    private void evict() {
        while (!idle.isEmpty() && (closed || idle.size() > MAX_IDLE_CONNECTIONS
                || System.nanoTime() - idle.getLast().sinceNanos > MAX_IDLE_TIME.toNanos())) {
            idle.removeLast().connection.close();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        evict();
    }
}
