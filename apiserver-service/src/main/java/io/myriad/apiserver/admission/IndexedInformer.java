package io.myriad.apiserver.admission;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BinaryOperator;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.StorageStatus;

/**
 * An informer that caches a value derived from each object of a resource, indexed by a key such as the namespace.
 * Looking up a key without objects costs one hash lookup; nothing is listed or decoded for it. Thread-safe.
 *
 * @param <T> the value derived from an object; immutable
 */
public final class IndexedInformer<T> implements AutoCloseable {
    private static final int SYNC_TIMEOUT_SECONDS = 10;

    /** Has either the value, or the reason why it is unknown. */
    private record Entry<T>(String name, @Nullable T value, @Nullable StatusException failure) {}

    private final String resource;
    private final BinaryOperator<String> index;
    private final Function<CachedObject, @Nullable T> reader;
    private final LocalInformer informer;
    /** Immutable lists by index value; values without objects are absent. */
    private final Map<String, List<Entry<T>>> entries = new ConcurrentHashMap<>();

    /**
     * @param index maps an object's namespace and name to its index value
     * @param reader derives the value to keep, or null to skip the object
     */
    public IndexedInformer(String resource, ObjectStorage storage, BinaryOperator<String> index,
            Function<CachedObject, @Nullable T> reader) {
        this.resource = resource;
        this.index = index;
        this.reader = reader;
        this.informer = new LocalInformer("admission-" + resource, storage, new LocalInformer.Handler() {
            @Override
            public void changed(CachedObject object) {
                put(object);
            }

            @Override
            public void removed(String namespace, String name) {
                replace(namespace, name, null);
            }

            @Override
            public void unreadable(CachedObject.Unreadable object) {
                replace(object.namespace(), object.name(),
                        new Entry<>(object.name(), null, StorageStatus.unreadable(object)));
            }
        });
    }

    /** Starts the informer in the background. */
    public void start() {
        informer.start();
    }

    private void put(CachedObject object) {
        try {
            T value = reader.apply(object);
            replace(object.namespace(), object.name(), value == null ? null : new Entry<>(object.name(), value, null));
        } catch (RuntimeException e) {
            replace(object.namespace(), object.name(), new Entry<>(object.name(), null, new StatusException(
                    Status.internal("failed to read " + resource + " " + object + ": " + e.getMessage()))));
            throw e;
        }
    }

    private void replace(String namespace, String name, @Nullable Entry<T> next) {
        entries.compute(index.apply(namespace, name), (same, before) -> {
            List<Entry<T>> now = new ArrayList<>();
            for (Entry<T> entry : before == null ? List.<Entry<T>>of() : before) {
                if (!entry.name.equals(name)) {
                    now.add(entry);
                }
            }
            if (next != null) {
                now.add(next);
            }
            return now.isEmpty() ? null : List.copyOf(now);
        });
    }

    /**
     * Returns the values of the objects with an index value, in no particular order.
     *
     * @param value usually a namespace; see the constructor
     * @throws StatusException 500 if the informer does not sync in time, or if one of the objects is unreadable
     */
    public List<T> byIndex(String value) {
        return values(value, false);
    }

    /** Like {@link #byIndex}, but leaves out unreadable objects. */
    public List<T> readableByIndex(String value) {
        return values(value, true);
    }

    private List<T> values(String indexValue, boolean skipsUnreadable) {
        awaitSync();
        List<Entry<T>> found = entries.get(indexValue);
        if (found == null) {
            return List.of();
        }
        List<T> values = new ArrayList<>(found.size());
        for (Entry<T> entry : found) {
            if (entry.value != null) {
                values.add(entry.value);
            } else if (entry.failure != null && !skipsUnreadable) {
                throw entry.failure;
            }
        }
        return values;
    }

    private void awaitSync() {
        if (informer.synced().isDone()) {
            return;
        }
        try {
            informer.synced().get(SYNC_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new StatusException(Status.internal("timed out waiting for the " + resource + " informer to sync"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StatusException(Status.internal("interrupted"));
        }
    }

    @Override
    public void close() {
        informer.close();
    }
}
