package io.myriad.apiserver;

import java.util.stream.Stream;

import org.springframework.stereotype.Component;

import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.storage.EtcdStore;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.upgrade.UpgradeFinalizer;

/** Runs an {@link UpgradeFinalizer} for each store. */
@Component
final class StoreUpgrades implements AutoCloseable {
    private final Stores stores;
    private final StorageKeys keys;
    private final ServerHealth health;
    private final RunningParts loops = new RunningParts();

    StoreUpgrades(Stores stores, StorageKeys keys, ServerHealth health) {
        this.stores = stores;
        this.keys = keys;
        this.health = health;
    }

    void start() {
        EtcdStore leases = stores.overrides().getOrDefault("leases.coordination.k8s.io", stores.main());
        Stream.concat(Stream.of(stores.main()), stores.overrides().values().stream()).forEach(store -> loops
                .add(new ReconcileLoop("finalize the upgrade of the store", UpgradeFinalizer.PERIOD,
                        new UpgradeFinalizer(store::upgrade,
                                name -> leases.get(keys.root() + "leases/kube-system/" + name), health::isReady,
                                System::nanoTime)))
                .startAfter(UpgradeFinalizer.PERIOD));
    }

    @Override
    public void close() {
        loops.close();
    }
}
