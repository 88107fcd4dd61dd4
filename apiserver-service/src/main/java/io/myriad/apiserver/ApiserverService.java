package io.myriad.apiserver;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.bootstrap.Bootstrap;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.http.ApiServer;
import io.myriad.starter.Service;

/** The order in which the API server starts and stops serving. The application context closes the other beans. */
final class ApiserverService implements Service {
    /** How long startup waits for watch caches that make no progress. */
    private static final Duration CACHE_TIMEOUT = Duration.ofSeconds(30);
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");

    private final Storages storages;
    private final StoreCompaction compaction;
    private final StoreUpgrades upgrades;
    private final AdmissionChain admission;
    private final ApiServer server;
    private final PostStartHooks hooks;
    private final ServerAdvertisement advertisement;
    private final ServerHealth health;

    ApiserverService(Storages storages, StoreCompaction compaction, StoreUpgrades upgrades, AdmissionChain admission,
            ApiServer server,
            PostStartHooks hooks, ServerAdvertisement advertisement, ServerHealth health) {
        this.storages = storages;
        this.compaction = compaction;
        this.upgrades = upgrades;
        this.admission = admission;
        this.server = server;
        this.hooks = hooks;
        this.advertisement = advertisement;
        this.health = health;
    }

    /** Returns when the server is ready: the caches for authorization are synced and the bootstrap objects exist. */
    @Override
    public void start() throws IOException {
        storages.start();
        admission.start();
        compaction.start();
        upgrades.start();
        BooleanSupplier hasPeers = advertisement.join();
        // With peers, warm all caches first, since clients can use the other servers. A single server starts serving
        // sooner.
        if (hasPeers.getAsBoolean()) {
            storages.warm(CACHE_TIMEOUT, hasPeers);
        }
        server.start();
        Bootstrap objects = hooks.beforeReady(server.port());
        // Warm the pod cache first: kubelets, controllers and schedulers all list pods, which would only delay it.
        storages.warm(Objects.requireNonNull(Schema.builtin().resource(PODS)), CACHE_TIMEOUT);
        health.started();
        hooks.afterReady(objects);
        advertisement.publish(server);
    }

    @Override
    public void close() {
        advertisement.withdraw();
        server.close();
    }
}
