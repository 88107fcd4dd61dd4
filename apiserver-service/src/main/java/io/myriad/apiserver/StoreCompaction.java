package io.myriad.apiserver;

import java.time.Duration;
import java.time.InstantSource;

import org.springframework.stereotype.Component;

import io.myriad.apiserver.cache.Storages;

/** Schedules the compaction of the store, which is coordinated among the API servers. */
@Component
record StoreCompaction(ApiserverOptions options, Stores stores, Storages storages, InstantSource clock) {
    void start() {
        Duration interval = options.store().compactionInterval();
        storages.compactEvery(interval, stores.main().compactor(interval, clock)::compactIfDue);
    }
}
