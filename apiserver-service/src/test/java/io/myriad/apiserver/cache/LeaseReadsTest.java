package io.myriad.apiserver.cache;

import java.util.Map;
import java.util.Random;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;

import static org.assertj.core.api.Assertions.assertThat;

/** A renewal reads the current Lease if the cached one is stale, so that read must not wait for other events. */
final class LeaseReadsTest {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final CacheLimits PATIENT = new CacheLimits(64, 256, 75_000, 1 << 30, 1 << 20, 16, HOUR_MILLIS,
            HOUR_MILLIS, 1 << 20, 0);

    @Test
    @Timeout(60)
    void theCurrentLeaseIsReadWhileTheCacheLags() {
        InMemoryKeyValueStore store = new InMemoryKeyValueStore(new Random(1));
        Resource resource = Schema.builtin().resource(new GroupVersionResource("coordination.k8s.io", "v1", "leases"));
        try (Storages storages = new Storages(Schema.builtin(), new StorageKeys("/registry/"), store, Map.of(),
                _ -> Map.of(), new SimpleMeterRegistry(), PATIENT)) {
            storages.start();
            ObjectStorage leases = storages.builtin(resource);
            leases.list(CacheFixture.query(CacheFixture.select("", "", "")));
            store.hold(true);

            CachedObject created = leases.create("kube-system", "leader", new byte[]{0x0a, 0}, 0);

            assertThat(leases.get("kube-system", "leader", "0")).as("the cached Lease").isNull();
            assertThat(leases.get("kube-system", "leader", "").resourceVersion()).isEqualTo(created.resourceVersion());
            store.hold(false);
        }
    }
}
