package io.myriad.apiserver;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.http.ApiServer;
import io.myriad.apiserver.isolation.Isolated;

/**
 * Sends clients away while the watch caches are stale: ends their watches, and asks them to reconnect, since behind a
 * load balancer only a new connection reaches another server.
 */
final class StaleWatches implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StaleWatches.class);
    private static final long CHECK_MILLIS = 250;
    /** The pace of GOAWAYs limits the TLS handshakes when the store is down for all servers, and the clients return. */
    private static final int CHECKS_PER_GOAWAY = 8;
    private static final int CONNECTIONS_PER_GOAWAY = 200;

    private final Storages storages;
    private final ApiServer server;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("stale-watches").factory());
    private long staleChecks;

    StaleWatches(Storages storages, ApiServer server) {
        this.storages = storages;
        this.server = server;
    }

    StaleWatches start() {
        var _ = timer.scheduleWithFixedDelay(() -> Isolated.run(log, "end stale watches", this::check), CHECK_MILLIS,
                CHECK_MILLIS, TimeUnit.MILLISECONDS);
        return this;
    }

    private void check() {
        if (!storages.isMainStale()) {
            staleChecks = 0;
        } else if (staleChecks++ % CHECKS_PER_GOAWAY == 0) {
            server.askToReconnect(CONNECTIONS_PER_GOAWAY);
        }
        if (storages.isAnyStale()) {
            server.finishStaleWatches();
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
