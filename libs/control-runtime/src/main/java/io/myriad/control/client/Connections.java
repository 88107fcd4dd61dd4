package io.myriad.control.client;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CredentialChain;
import io.myriad.control.http.ServerConnection;

/**
 * The connection pool of an {@link ApiClient}. Requests are spread over several connections per server, and another is
 * opened when all are full. A connection that is unresponsive, is being closed by the server, or uses a rotated
 * certificate is retired: it gets no new requests and is closed after its last one. Thread-safe.
 */
final class Connections implements AutoCloseable {
    /** The idle timeout, below the 90 s after which servers close idle connections. */
    private static final long IDLE_MAX_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Opens a connection; must not block. */
    interface Opener {
        ServerConnection open(URI server, @Nullable CredentialChain identity);
    }

    /** A connection and its number of active streams. */
    static final class Connection {
        final ServerConnection http;
        final URI server;
        final @Nullable CredentialChain identity;
        private int streams;
        private boolean retired;
        private long idleSinceNanos;
        /** Set by each sign of a working server, and cleared by the connection's monitor. */
        volatile boolean active;

        private Connection(ServerConnection http, URI server, @Nullable CredentialChain identity) {
            this.http = http;
            this.server = server;
            this.identity = identity;
        }
    }

    private final ClientOptions options;
    private final Opener opener;
    private final LongSupplier nanoTime;
    private final List<Connection> open = new ArrayList<>();
    private boolean closed;

    Connections(ClientOptions options, Opener opener, LongSupplier nanoTime) {
        this.options = options;
        this.opener = opener;
        this.nanoTime = nanoTime;
    }

    /**
     * Returns the least loaded connection with spare capacity. Opens a new one if there are fewer than configured or
     * all are full. The caller must {@link #release} it.
     */
    Connection acquire(URI server) {
        return acquire(server, false);
    }

    /** Like {@link #acquire(URI)}, but prefers one connection for all writes, so that they share its batches. */
    Connection acquireForBatch(URI server) {
        return acquire(server, true);
    }

    private Connection acquire(URI server, boolean batchable) {
        CredentialChain identity = options.credentials().identity().get();
        synchronized (this) {
            if (closed) {
                throw new TransportException("client is closed", false, null);
            }
            for (int i = open.size() - 1; i >= 0; i--) { // backwards, since retiring may remove the element
                if (open.get(i).identity != identity) {
                    retire(open.get(i));
                }
            }
            for (int i = 0; batchable && i < open.size(); i++) {
                Connection one = open.get(i);
                if (one.http.isBatching() && isUsable(one, server)) {
                    one.streams++;
                    return one;
                }
            }
            Connection best = leastLoaded(server);
            if (best == null || best.streams > 0 && count(server) < options.connections()) {
                best = new Connection(opener.open(server, identity), server, identity);
                open.add(best);
            }
            best.streams++;
            return best;
        }
    }

    private @Nullable Connection leastLoaded(URI server) {
        Connection best = null;
        for (Connection one : open) {
            if (isUsable(one, server)
                    && one.streams < streamsMax(one)
                    && (best == null || one.streams < best.streams)) {
                best = one;
            }
        }
        return best;
    }

    /** A monitored connection keeps one stream for its probe. */
    private int streamsMax(Connection connection) {
        int reserved = options.route().isMonitored() ? 1 : 0;
        return Math.clamp((long) connection.http.capacity() - reserved, 1, options.streamsPerConnection());
    }

    /** Returns the connections to other processes that have requests or watches in progress. */
    synchronized List<Connection> busy() {
        return open.stream().filter(one -> one.streams > 0 && one.http.isRemote()).toList();
    }

    private int count(URI server) {
        int count = 0;
        for (Connection one : open) {
            count += isUsable(one, server) ? 1 : 0;
        }
        return count;
    }

    private static boolean isUsable(Connection connection, URI server) {
        return !connection.retired && connection.server.equals(server) && connection.http.capacity() > 0;
    }

    /** Releases a connection's stream after a request has completed. */
    synchronized void release(Connection connection) {
        connection.streams--;
        connection.idleSinceNanos = nanoTime.getAsLong();
        if (connection.retired || connection.http.capacity() == 0) {
            retire(connection);
        }
    }

    /** Retires an unresponsive connection. Its other requests continue until their own timeouts. */
    synchronized void replace(Connection connection) {
        retire(connection);
    }

    private void retire(Connection connection) {
        connection.retired = true;
        if (connection.streams == 0 && open.remove(connection)) {
            connection.http.close();
        }
    }

    /** Closes idle and dead connections. Must be called every few seconds. */
    synchronized void sweep() {
        for (Connection one : List.copyOf(open)) {
            if (one.http.capacity() == 0
                    || one.streams == 0 && nanoTime.getAsLong() - one.idleSinceNanos > IDLE_MAX_NANOS) {
                retire(one);
            }
        }
    }

    /** Returns the number of open connections that are not retired. */
    synchronized int count() {
        int count = 0;
        for (Connection one : open) {
            count += one.retired ? 0 : 1;
        }
        return count;
    }

    synchronized int streams() {
        int sum = 0;
        for (Connection one : open) {
            sum += one.streams;
        }
        return sum;
    }

    @Override
    public synchronized void close() {
        closed = true;
        open.forEach(one -> one.http.close());
        open.clear();
    }
}
