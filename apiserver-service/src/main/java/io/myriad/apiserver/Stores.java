package io.myriad.apiserver;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

import io.myriad.api.schema.Schema;
import io.myriad.apiserver.config.ReloadMetrics;
import io.myriad.apiserver.encryption.EncryptedStore;
import io.myriad.apiserver.encryption.EncryptionConfiguration;
import io.myriad.apiserver.encryption.EncryptionFile;
import io.myriad.apiserver.storage.CircuitBreaker;
import io.myriad.apiserver.storage.EtcdConnection;
import io.myriad.apiserver.storage.EtcdStore;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.StorageKeys;

/** Connects to the main store and to per-resource stores, and applies the encryption configuration. */
final class Stores implements AutoCloseable {

    private final ApiserverOptions.Store options;
    /** Maps a key to its group resource; used only for encryption. */
    private final Function<String, @Nullable String> resources;
    private final MeterRegistry metrics;
    private final RunningParts parts = new RunningParts();
    private final EtcdStore main;
    private final Map<String, EtcdStore> overrides = new HashMap<>();
    private final @Nullable Supplier<EncryptionConfiguration> encryption;

    Stores(ApiserverOptions.Store options, StorageKeys keys, Schema schema, MeterRegistry metrics,
            ReloadMetrics reloads) throws IOException {
        this.options = options;
        this.metrics = metrics;
        this.main = open(options.servers(), 0);
        for (Map.Entry<String, List<URI>> override : options.overrides().entrySet()) {
            int slash = override.getKey().indexOf('/');
            String group = override.getKey().substring(0, slash);
            String resource = override.getKey().substring(slash + 1);
            overrides.put(group.isEmpty() ? resource : resource + "." + group,
                    open(override.getValue(), overrides.size() + 1));
        }
        this.encryption = encryption(reloads);
        this.resources = encryption == null ? key -> null : keys.resources(schema);
    }

    /** Returns the main store, without encryption. */
    EtcdStore main() {
        return main;
    }

    /** Returns the main store with encryption at rest, for API objects. */
    KeyValueStore objects() {
        return encrypted(main);
    }

    /** Returns the stores of {@code --etcd-servers-overrides} by resource, without encryption. */
    Map<String, EtcdStore> overrides() {
        return Map.copyOf(overrides);
    }

    /** Returns the stores of {@code --etcd-servers-overrides} by resource, for API objects. */
    Map<String, KeyValueStore> overriddenObjects() {
        Map<String, KeyValueStore> stores = new HashMap<>();
        overrides.forEach(
                (resource, store) -> stores.put(resource, encrypted(new CircuitBreaker(store, System::nanoTime))));
        return stores;
    }

    /** Returns the health check of the KMS plugins; null if none can be configured. */
    @Nullable
    BooleanSupplier keyPlugins() {
        Supplier<EncryptionConfiguration> configuration = encryption;
        // With automatic reload, the configuration may gain KMS plugins later.
        return configuration == null || !options.reloadsEncryption() && !configuration.get().hasPlugins()
                ? null
                : () -> configuration.get().pluginsAreHealthy();
    }

    private EtcdStore open(List<URI> servers, int number) throws IOException {
        EtcdStore opened = parts.add(new EtcdStore(new EtcdConnection(servers, options.caFile(), options.certFile(),
                options.keyFile(), EtcdConnection.DEFAULT_REQUEST_TIMEOUT_MILLIS)));
        Gauge.builder("apiserver_storage_size_bytes", opened, EtcdStore::databaseBytes)
                .tag("storage_cluster_id", "etcd-" + number).register(metrics);
        return opened;
    }

    private @Nullable Supplier<EncryptionConfiguration> encryption(ReloadMetrics reloads) throws IOException {
        Path file = options.encryption();
        if (file == null) {
            return null;
        }
        EncryptionFile configuration = parts.add(new EncryptionFile(file, reloads, metrics));
        if (options.reloadsEncryption()) {
            configuration.follow();
        }
        return configuration;
    }

    private KeyValueStore encrypted(KeyValueStore plain) {
        Supplier<EncryptionConfiguration> configuration = encryption;
        return configuration == null ? plain : new EncryptedStore(plain, resources, configuration);
    }

    @Override
    public void close() {
        parts.close();
    }
}
