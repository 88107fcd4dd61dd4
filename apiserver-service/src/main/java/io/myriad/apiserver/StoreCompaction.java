package io.myriad.apiserver;

import java.time.Duration;
import java.time.InstantSource;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.storage.Compactor;
import io.myriad.apiserver.storage.EtcdStore;

/** Schedules the compaction of each store, which is coordinated among the API servers. */
@Component
final class StoreCompaction implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StoreCompaction.class);
    /** The delay after a failed compaction, and before the first one, so that caches can load their history first. */
    private static final Duration PAUSE = Duration.ofMinutes(1);
    /** The history that a full store keeps. */
    private static final Duration RECLAIM_PERIOD = Duration.ofSeconds(5);

    private final Duration interval;
    private final Stores stores;
    private final Storages storages;
    private final InstantSource clock;
    private final RunningParts loops = new RunningParts();

    StoreCompaction(ApiserverOptions options, Stores stores, Storages storages, InstantSource clock) {
        this.interval = options.store().compactionInterval();
        this.stores = stores;
        this.storages = storages;
        this.clock = clock;
    }

    void start() {
        if (interval.isPositive()) {
            schedule("", stores.main());
            stores.overrides().forEach(this::schedule);
        }
    }

    private void schedule(String resource, EtcdStore store) {
        String name = resource.isEmpty() ? "the store" : "the store of " + resource;
        Compactor compactor = store.compactor(interval, clock);
        Duration pause = interval.compareTo(PAUSE) < 0 ? interval : PAUSE;
        loops.add(new ReconcileLoop("compact " + name, pause, () -> {
            Compactor.Round round = compactor.compactIfDue();
            storages.compacted(resource, round.compactedRevision());
            return round.untilNext();
        })).startAfter(pause);
        loops.add(ReconcileLoop.every(RECLAIM_PERIOD, "free space in " + name, () -> {
            long revision = compactor.reclaim();
            if (revision > 0) {
                storages.compacted(resource, revision);
                log.info("Compacted {} to revision {} ahead of schedule, because it was full", name, revision);
            }
        })).start();
    }

    @Override
    public void close() {
        loops.close();
    }
}
