package io.myriad.apiserver;

import java.io.IOException;
import java.time.InstantSource;

import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.myriad.api.schema.Schema;
import io.myriad.apiserver.allocation.AddressRange;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.config.ReloadMetrics;
import io.myriad.apiserver.custom.DefinitionStrategy;
import io.myriad.apiserver.custom.RuleMetrics;
import io.myriad.apiserver.kind.Strategies;
import io.myriad.apiserver.kind.core.service.ServiceStrategy;
import io.myriad.apiserver.registry.BuiltinCatalog;
import io.myriad.apiserver.registry.CatalogLookup;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.StorageProvider;
import io.myriad.apiserver.registry.stored.StoredVersions;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.cel.validation.CelEngine;

/** Wires the connection to the store, the watch caches, and the catalog of served resources. */
@Configuration(proxyBeanMethods = false)
final class StorageConfiguration {
    private final ApiserverOptions options;
    private final MeterRegistry metrics;
    /** Every version stores objects as the latest does, so that an upgrade needs no migration. */
    private final Schema schema = Schema.builtin();
    private final StorageKeys keys;

    StorageConfiguration(ApiserverOptions options, MeterRegistry metrics) {
        this.options = options;
        this.metrics = metrics;
        this.keys = new StorageKeys(options.store().prefix() + "/");
    }

    @Bean
    StorageKeys storageKeys() {
        return keys;
    }

    @Bean
    Stores stores(InstantSource clock) throws IOException {
        return new Stores(options.store(), keys, schema, metrics,
                ReloadMetrics.ofEncryption(metrics, clock, options.serving().advertisedHostPort()));
    }

    @Bean
    StoreProbe storeProbe(Stores stores) {
        return new StoreProbe(stores.main());
    }

    @Bean
    CelEngine validationRules() {
        return RuleMetrics.engine(options.features(), metrics);
    }

    @Bean
    Strategies strategies(CelEngine rules, InstantSource clock) {
        Strategies strategies = new Strategies(clock, options.api().eventTtl(), options.features());
        strategies.put("apiextensions.k8s.io", "CustomResourceDefinition", new DefinitionStrategy(rules));
        strategies.put("", "Service",
                new ServiceStrategy(options.services().ranges().stream().map(AddressRange::family).toList(),
                        options.features()));
        return strategies;
    }

    @Bean
    Storages storages(Stores stores, Strategies strategies) {
        return new Storages(schema, keys, stores.objects(), stores.overriddenObjects(),
                kind -> strategies.of(kind, false).selectableFields(), metrics)
                .converting(new StoredVersions(kind -> strategies.of(kind, false)));
    }

    @Bean
    ResourceCatalog catalog(Storages storages, Strategies strategies) {
        return new BuiltinCatalog(options.features(), options.api().runtimeConfig(), (resource, strategy) -> {
            try {
                var stored = storages.storedKind(resource);
                return new StorageProvider.Stored(storages.builtin(resource), stored.kind(), stored.encoding());
            } catch (IllegalArgumentException _) {
                return null; // a resource without storage, such as a review
            }
        }, strategies::of).build();
    }

    @Bean
    ObjectLookup lookup(ResourceCatalog catalog) {
        return new CatalogLookup(catalog::state);
    }
}
