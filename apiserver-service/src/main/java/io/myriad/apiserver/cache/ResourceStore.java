package io.myriad.apiserver.cache;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.cache.Caches;
import io.myriad.api.codec.WireReader;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.EventBases;
import io.myriad.apiserver.storage.Indexer;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.KeyValueStore.CompactedException;
import io.myriad.apiserver.storage.PastChanges;
import io.myriad.apiserver.storage.SharedBases;
import io.myriad.apiserver.storage.StoredKind;
import io.myriad.apiserver.storage.WriteFailedException;

/**
 * The objects of one resource in the store: maps names to keys, and converts between stored and cached bytes. A value
 * that cannot be decrypted or decoded becomes a {@link CachedObject.Unreadable}.
 */
final class ResourceStore {
    private static final Pattern CUSTOM_PREFIX = Pattern.compile("(?<root>.*/)(?<group>[^/]+)/(?<plural>[^/]+)/");

    /** The maximum number of interned namespace strings; the table is cleared when it is full. */
    private static final int MAX_SHARED_NAMESPACES = 1 << 16;
    /** The prefix of encrypted values. They arrive undecrypted if the server has no encryption configuration. */
    private static final byte[] ENCRYPTED = "k8s:enc:".getBytes(StandardCharsets.US_ASCII);

    /** One page of a list read from the store. */
    record Page(List<CachedObject> objects, long revision, String next, long count) {}

    private final KeyValueStore store;
    private final StoredKind kind;
    private final Indexer indexer;
    private final CacheMetrics metrics;
    private final StoredValues values;
    private final SharedBases bases = new SharedBases();
    private final @Nullable EventBases eventBases;
    private final Cache<String, String> namespaces = Caches.withMaximumSize(MAX_SHARED_NAMESPACES);

    ResourceStore(KeyValueStore store, StoredKind kind, Indexer indexer, CacheMetrics metrics) {
        this(store, kind, StoredKind.Converter.NONE, indexer, metrics);
    }

    ResourceStore(KeyValueStore store, StoredKind kind, StoredKind.Converter converter, Indexer indexer,
            CacheMetrics metrics) {
        this.store = store;
        this.kind = kind;
        this.indexer = indexer;
        this.metrics = metrics;
        this.values = new StoredValues(kind, converter);
        this.eventBases = kind.kind().kind().equals("Event") ? new EventBases(indexer) : null;
    }

    StoredKind kind() {
        return kind;
    }

    Indexer indexer() {
        return indexer;
    }

    CacheMetrics metrics() {
        return metrics;
    }

    /** Returns the current version of an object, which may be unreadable, or null. Linearizable. */
    @Nullable
    CachedObject get(String namespace, String name) {
        if (!isValidKey(namespace, name)) {
            return null;
        }
        KeyValueStore.KeyValue item = metrics.request("get", () -> store.get(kind.key(namespace, name)));
        return item == null ? null : object(namespace, name, item.value(), item.revision(), item.decryptionError());
    }

    /** Creates an object. Returns null if it already exists. */
    @Nullable
    CachedObject create(String namespace, String name, byte[] stored, long ttlSeconds) {
        if (!isValidKey(namespace, name)) {
            throw new StatusException(Status.badRequest("invalid object name: " + name));
        }
        byte[] value = values.wrap(stored);
        long revision = write("create", value.length,
                () -> store.create(kind.key(namespace, name), value, ttlSeconds));
        return revision == 0 ? null : written(namespace, name, stored, revision);
    }

    /** Updates an object. Returns null if {@code expected} is not its current version. */
    @Nullable
    CachedObject replace(CachedObject expected, byte[] stored, long ttlSeconds) {
        byte[] value = values.wrap(stored);
        long revision = write("update", value.length, () -> store.replace(
                kind.key(expected.namespace(), expected.name()), expected.resourceVersion(), value, ttlSeconds));
        return revision == 0 ? null : written(expected.namespace(), expected.name(), stored, revision);
    }

    /**
     * Whether an update would be a no-op. The cached form only rules that out: it may have been converted, pruned or
     * defaulted, so the store has the last word.
     */
    boolean isStored(CachedObject version, byte[] stored) {
        if (version.size() <= stored.length
                || !Arrays.equals(indexer.withResourceVersion(stored, version.resourceVersion()), version.bytes())) {
            return false;
        }
        KeyValueStore.KeyValue item = metrics.request("get",
                () -> store.getUnlessOutdated(kind.key(version.namespace(), version.name())));
        return item != null && item.revision() == version.resourceVersion() && item.decryptionError() == null
                && values.encodes(item.value(), stored);
    }

    /** Deletes an object. Returns null if {@code expected} is not its current version. */
    @Nullable
    CachedObject remove(CachedObject expected) {
        long revision = write("delete", 0, () -> store.remove(
                kind.key(expected.namespace(), expected.name()), expected.resourceVersion()));
        return revision == 0 ? null : written(expected.namespace(), expected.name(), expected.bytes(), revision);
    }

    private long write(String operation, int valueBytes, Supplier<Long> request) {
        RequestContext.current().chargeStored(valueBytes);
        try {
            return metrics.request(operation, request);
        } catch (StatusException e) {
            throw new WriteFailedException(e.status());
        }
    }

    /** Deletes the value at an object's key if it is corrupt. */
    KeyValueStore.Removal removeUnreadable(String namespace, String name, boolean dryRun) {
        while (true) {
            CachedObject found = get(namespace, name);
            if (found == null) {
                return KeyValueStore.Removal.MISSING;
            }
            if (!(found instanceof CachedObject.Unreadable) && values.decodesFully(found.bytes())) {
                return KeyValueStore.Removal.READABLE;
            }
            if (dryRun
                    || write("delete", 0, () -> store.remove(kind.key(namespace, name), found.resourceVersion())) > 0) {
                return KeyValueStore.Removal.REMOVED;
            }
        }
    }

    private CachedObject written(String namespace, String name, byte[] bytes, long revision) {
        return new CachedObject(namespace, name, indexer.withResourceVersion(bytes, revision), revision);
    }

    /** Whether the namespace and name survive a round trip through their storage key. */
    private boolean isValidKey(String namespace, String name) {
        return new StoredKind.NamespacedName(namespace, name).equals(kind.parseKey(kind.key(namespace, name)));
    }

    /**
     * Reads one page of a list.
     *
     * @param start the first key
     * @param end the end of the range, exclusive
     * @param revision the revision to read, or 0 for the current one
     * @param limit the maximum number of keys
     */
    Page page(String start, String end, long revision, int limit) throws CompactedException {
        return decode(range(start, end, revision, limit));
    }

    /** Converts the values of a page to objects. */
    Page decode(KeyValueStore.Page page) {
        List<CachedObject> objects = new ArrayList<>(page.items().size());

        for (KeyValueStore.KeyValue item : page.items()) {
            StoredKind.NamespacedName place = kind.parseKey(item.key());
            if (place != null) {
                objects.add(
                        object(place.namespace(), place.name(), item.value(), item.revision(), item.decryptionError()));
            }

        }
        return new Page(objects, page.revision(), next(page), page.count());
    }

    /** Returns the first key of the following page; empty after the last page. */
    static String next(KeyValueStore.Page page) {
        return page.more() && !page.items().isEmpty() ? page.items().getLast().key() + '\0' : "";
    }

    /** Reads a page like {@link #page}, without decoding it. */
    KeyValueStore.Page range(String start, String end, long revision, int limit) throws CompactedException {
        KeyValueStore.Page page = metrics.request("list", () -> {
            try {
                return store.range(start, end, revision, limit);
            } catch (CompactedException e) {
                return null;
            }
        });
        if (page == null) {
            throw new CompactedException();
        }
        return page;
    }

    /** Returns the store's current and compacted revisions. */
    KeyValueStore.Revisions revisions() {
        return metrics.request("getCurrentRevision", store::revisions);
    }

    /** Returns the changes to this resource between two revisions; see {@link PastChanges#read}. */
    @Nullable
    List<KeyValueStore.Change> changes(long after, long to, Duration timeout, LongPredicate memory)
            throws InterruptedException {
        return PastChanges.read(store, kind.prefix(), StoredKind.end(kind.prefix()), after, to, timeout, memory);
    }

    /** Converts a stored value to a cached object, which is unreadable if it cannot be decoded as this kind. */
    CachedObject object(String namespace, String name, byte[] value, long revision, @Nullable String decryptionError) {
        if (decryptionError != null) {
            return unreadable(namespace, name, revision, false, decryptionError);
        }
        try {
            WireReader.Slice object = values.unwrap(value);
            return new CachedObject(interned(namespace), name,
                    indexer.withResourceVersion(object.data(), object.offset(), object.length(), revision), revision);
        } catch (RuntimeException | StackOverflowError e) {
            return Arrays.equals(value, 0, Math.min(value.length, ENCRYPTED.length), ENCRYPTED, 0, ENCRYPTED.length)
                    ? unreadable(namespace, name, revision, false, "the server has no encryption configuration")
                    : unreadable(namespace, name, revision, true, String.valueOf(e.getMessage()));
        }
    }

    private CachedObject unreadable(String namespace, String name, long revision, boolean decrypted, String cause) {
        metrics.decodeErrors.increment();
        return new CachedObject.Unreadable(interned(namespace), name, revision, kind.key(namespace, name), decrypted,
                cause);
    }

    /**
     * Returns an object in the form in which it is cached.
     *
     * @param previous the cached version that it replaces, or null
     */
    CachedObject share(CachedObject object, @Nullable CachedObject previous) {
        if (kind.encoding() != StoredKind.Encoding.PROTOBUF) {
            return object;
        }
        return eventBases != null && object.size() <= EventBases.MAX_BYTES
                ? eventBases.share(object)
                : bases.share(object, previous);
    }

    /** Returns a cached object with another resource version. */
    CachedObject atRevision(CachedObject object, long revision) {
        return object instanceof CachedObject.Unreadable
                ? object
                : share(written(object.namespace(), object.name(), object.bytes(), revision), object);
    }

    private String interned(String namespace) {
        return namespaces.get(namespace, first -> first);
    }

    /** Returns the revision of the last change of this custom resource's CRD, or the maximum if this store lacks it. */
    long definitionRevision() {
        Matcher prefix = CUSTOM_PREFIX.matcher(kind.prefix());
        KeyValueStore.KeyValue definition = prefix.matches()
                ? store.get(
                        prefix.replaceFirst("${root}apiextensions.k8s.io/customresourcedefinitions/${plural}.${group}"))
                : null;
        return definition == null ? Long.MAX_VALUE : definition.revision();
    }
}
