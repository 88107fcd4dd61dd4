package io.myriad.apiserver;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.stereotype.Component;

import io.myriad.apiserver.cache.CacheStatus;
import io.myriad.apiserver.cache.Storages;

/** {@code /actuator/watchcaches}: the state of each resource's watch cache, largest first. */
@Component
@Endpoint(id = "watchcaches")
public final class WatchCachesEndpoint {
    private final ObjectProvider<Storages> storages;

    public WatchCachesEndpoint(ObjectProvider<Storages> storages) {
        this.storages = storages;
    }

    /** Returns null, which is HTTP 404, if no API server runs in this process. */
    @ReadOperation
    public @Nullable List<CacheStatus> watchCaches() {
        Storages running = storages.getIfAvailable();
        return running == null ? null : running.status();
    }
}
