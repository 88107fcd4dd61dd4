package io.myriad.apiserver.storage;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;

/**
 * A circuit breaker for a per-resource store that may be unavailable while other resources are still served. After a
 * call gets no response, calls fail fast, except for one probe per second. Otherwise requests for its resources would
 * occupy the concurrency limit shared by all requests. Thread-safe.
 */
public final class CircuitBreaker implements KeyValueStore {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private interface Call<T, E extends Exception> {
        T make() throws E;
    }

    private final KeyValueStore store;
    private final LongSupplier nanoTime;
    private @Nullable StatusException failure;
    private long failedNanos;
    private boolean trying;

    public CircuitBreaker(KeyValueStore store, LongSupplier nanoTime) {
        this.store = store;
        this.nanoTime = nanoTime;
    }

    private synchronized void enter() {
        if (failure != null) {
            if (trying || nanoTime.getAsLong() - failedNanos < PAUSE_NANOS) {
                throw new StatusException(failure.status());
            }
            trying = true;
        }
    }

    private synchronized void leave(@Nullable StatusException result) {
        if (result instanceof WriteFailedException) {
            // The calls that fail fast are not sent, so their outcome is known.
            failure = StorageStatus.unavailable(result.status().message());
        } else {
            boolean away = result != null && (result.status().code() == 503 || result.status().code() == 504);
            failure = away ? result : null;
        }
        failedNanos = nanoTime.getAsLong();
        trying = false;
    }

    private <T, E extends Exception> T call(Call<T, E> call) throws E {
        enter();
        StatusException result = null;
        try {
            return call.make();
        } catch (StatusException e) {
            result = e;
            throw e;
        } finally {
            leave(result);
        }
    }

    @Override
    public @Nullable KeyValue get(String key) {
        return call(() -> Optional.ofNullable(store.get(key))).orElse(null);
    }

    @Override
    public Page range(String start, String end, long revision, int limit) throws CompactedException {
        return call(() -> store.range(start, end, revision, limit));
    }

    @Override
    public long create(String key, byte[] value, long ttlSeconds) {
        return call(() -> store.create(key, value, ttlSeconds));
    }

    @Override
    public long replace(String key, long expectedRevision, byte[] value, long ttlSeconds) {
        return call(() -> store.replace(key, expectedRevision, value, ttlSeconds));
    }

    @Override
    public long remove(String key, long expectedRevision) {
        return call(() -> store.remove(key, expectedRevision));
    }

    @Override
    public Revisions revisions() {
        return call(store::revisions);
    }

    @Override
    public Watch watch(String start, String end, long fromRevision, Executor executor, Listener listener) {
        return store.watch(start, end, fromRevision, executor, listener);
    }

    @Override
    public void close() {
        store.close();
    }
}
