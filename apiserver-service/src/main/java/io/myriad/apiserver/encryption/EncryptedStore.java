package io.myriad.apiserver.encryption;

import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.apiserver.storage.KeyValueStore;

/**
 * A store that encrypts and decrypts values according to the encryption configuration. Keys that are not API objects
 * are left unchanged. A value that cannot be decrypted is passed on with its {@link KeyValue#decryptionError}.
 */
public final class EncryptedStore implements KeyValueStore {
    private final KeyValueStore store;
    private final Function<String, @Nullable String> resources;
    private final Supplier<EncryptionConfiguration> configuration;

    /**
     * @param store the underlying store
     * @param resources maps a key to its group resource, or to null
     * @param configuration supplies the current configuration
     */
    public EncryptedStore(KeyValueStore store, Function<String, @Nullable String> resources,
            Supplier<EncryptionConfiguration> configuration) {
        this.store = store;
        this.resources = resources;
        this.configuration = configuration;
    }

    private @Nullable Providers providers(String key) {
        String resource = resources.apply(key);
        return resource == null ? null : configuration.get().of(resource);
    }

    private byte[] encrypted(String key, byte[] value) {
        Providers providers = providers(key);
        try {
            return providers == null ? value : providers.write(value, key);
        } catch (GeneralSecurityException e) {
            throw new StatusException(Status.internal("failed to encrypt " + key));
        }
    }

    private KeyValue decrypted(KeyValue item) {
        Providers providers = providers(item.key());
        try {
            byte[] value = providers == null ? item.value() : providers.read(item.value(), item.key());
            return value == item.value() ? item : new KeyValue(item.key(), value, item.revision());
        } catch (GeneralSecurityException e) {
            return new KeyValue(item.key(), item.value(), item.revision(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public @Nullable KeyValue get(String key) {
        KeyValue item = store.get(key);
        return item == null ? null : decrypted(item);
    }

    @Override
    public Page range(String start, String end, long revision, int limit) throws CompactedException {
        Page page = store.range(start, end, revision, limit);
        return new Page(page.items().stream().map(this::decrypted).toList(), page.revision(), page.more(),
                page.count());
    }

    @Override
    public long create(String key, byte[] value, long ttlSeconds) {
        return store.create(key, encrypted(key, value), ttlSeconds);
    }

    @Override
    public long replace(String key, long expectedRevision, byte[] value, long ttlSeconds) {
        return store.replace(key, expectedRevision, encrypted(key, value), ttlSeconds);
    }

    @Override
    public long remove(String key, long expectedRevision) {
        return store.remove(key, expectedRevision);
    }

    @Override
    public @Nullable KeyValue getUnlessOutdated(String key) {
        Providers providers = providers(key);
        KeyValue item = store.get(key);
        return item == null || (providers != null && providers.isOutdated(item.value(), key)) ? null : decrypted(item);
    }

    @Override
    public Revisions revisions() {
        return store.revisions();
    }

    @Override
    public Watch watch(String start, String end, long fromRevision, Executor executor, Listener listener) {
        return store.watch(start, end, fromRevision, executor, new Listener() {
            @Override
            public void changes(List<Change> changes, long completeRevision) {
                listener.changes(changes.stream().map(EncryptedStore.this::decrypted).toList(), completeRevision);
            }

            @Override
            public void progress(long revision) {
                listener.progress(revision);
            }

            @Override
            public void resumed() {
                listener.resumed();
            }

            @Override
            public void compacted() {
                listener.compacted();
            }
        });
    }

    private Change decrypted(Change change) {
        byte[] value = change.value();
        if (value == null) {
            return change;
        }
        KeyValue item = decrypted(new KeyValue(change.key(), value, change.revision()));
        return new Change(change.key(), item.value(), change.revision(), item.decryptionError());
    }

    @Override
    public void close() {
        store.close();
    }
}
