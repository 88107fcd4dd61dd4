package io.myriad.store.value;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.AsyncCommand;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the value store, reopened on demand after a failure. The library's automatic reconnect is not used:
 * it would resend commands that the caller has given up, in its own order.
 *
 * <p>Thread-safe; requests of several threads are pipelined.
 *
 * <p>The client is Lettuce, because Jedis writes to blocking sockets without a timeout.
 */
final class RedisLink implements AutoCloseable {

    /** Prepares a new connection. */
    @FunctionalInterface
    interface Initializer {
        void initialize(StatefulRedisConnection<byte[], byte[]> connection)
                throws IOException, ExecutionException, TimeoutException, InterruptedException;
    }

    private final RedisClient client;
    private final RedisURI uri;
    private final Initializer initializer;
    private final RedisTimeouts timeouts;
    private final RedisErrors errors;
    private final ValueMetrics metrics;
    private final LongSupplier nanoTime;
    private final Runnable onFailover;
    private @Nullable StatefulRedisConnection<byte[], byte[]> connection;
    private @Nullable IOException lastFault;
    private long lastFaultNanos;
    private boolean closed;

    /**
     * Creates the link without connecting.
     *
     * @param onFailover called when the address seems to belong to another server after a failover, so that all
     *         connections must be reopened
     */
    RedisLink(RedisClient client, RedisURI uri, Initializer initializer, RedisTimeouts timeouts, RedisErrors errors,
            ValueMetrics metrics, LongSupplier nanoTime, Runnable onFailover) {
        this.client = client;
        this.uri = uri;
        this.initializer = initializer;
        this.timeouts = timeouts;
        this.errors = errors;
        this.metrics = metrics;
        this.nanoTime = nanoTime;
        this.onFailover = onFailover;
    }

    /** Opens the connection if there is none. */
    void connect() throws IOException {
        connection();
    }

    /**
     * Sends commands in order and waits until the server has executed all of them. Throws if one failed or its outcome
     * is unknown.
     */
    void exchange(List<? extends AsyncCommand<byte[], byte[], ?>> commands) throws IOException {
        StatefulRedisConnection<byte[], byte[]> used = connection();
        long start = nanoTime.getAsLong();
        try {
            used.dispatch(commands);
            CompletableFuture.allOf(commands.toArray(new CompletableFuture<?>[0]))
                    .get(timeouts.answer().toNanos(), TimeUnit.NANOSECONDS);
            metrics.answered(nanoTime.getAsLong() - start);
        } catch (InterruptedException e) {
            commands.forEach(AsyncCommand::cancel);
            throw errors.interrupted();
        } catch (ExecutionException | TimeoutException | RedisException e) {
            metrics.failed();
            if (e instanceof TimeoutException || !used.isOpen()) {
                // Drop the connection, so that its in-flight commands are not executed after later ones.
                drop(used);
            } else if (RedisErrors.suggestsFailover(e)) {
                onFailover.run();
            }
            throw errors.of(e);
        }
    }

    private synchronized StatefulRedisConnection<byte[], byte[]> connection() throws IOException {
        if (closed) {
            throw errors.fault("is not used any more: the store is shutting down");
        }
        StatefulRedisConnection<byte[], byte[]> open = connection;
        if (open != null && open.isOpen()) {
            return open;
        }
        IOException fault = lastFault;
        if (fault != null && nanoTime.getAsLong() - lastFaultNanos < timeouts.pause().toNanos()) {
            String message = String.valueOf(fault.getMessage());
            throw fault instanceof ValueStoreUnavailableException
                    ? new ValueStoreUnavailableException(message, false)
                    : new IOException(message);
        }
        if (open != null) {
            drop(open);
        }
        try {
            open = open();
            connection = open;
            lastFault = null;
            return open;
        } catch (IOException e) {
            metrics.failed();
            lastFault = e;
            lastFaultNanos = nanoTime.getAsLong();
            throw e;
        }
    }

    private StatefulRedisConnection<byte[], byte[]> open() throws IOException {
        CompletableFuture<StatefulRedisConnection<byte[], byte[]>> opening = client
                .connectAsync(ByteArrayCodec.INSTANCE, uri).toCompletableFuture();
        boolean greeted = false;
        try {
            StatefulRedisConnection<byte[], byte[]> opened = opening.get(timeouts.connect().toNanos(),
                    TimeUnit.NANOSECONDS);
            initializer.initialize(opened);
            greeted = true;
            return opened;
        } catch (InterruptedException e) {
            throw errors.interrupted();
        } catch (ExecutionException | TimeoutException | RedisException e) {
            throw errors.of(e);
        } finally {
            if (!greeted) {
                // The connection attempt may still succeed; close the connection then.
                opening.thenAccept(StatefulRedisConnection::closeAsync);
            }
        }
    }

    private synchronized void drop(StatefulRedisConnection<byte[], byte[]> broken) {
        broken.closeAsync();
        if (connection == broken) {
            connection = null;
        }
    }

    /** Closes the connection, if any; the next use opens another. Pending requests fail. */
    synchronized void disconnect() {
        if (connection != null) {
            drop(connection);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        disconnect();
    }
}
