package io.myriad.apiserver.client;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.cache.Caches;
import io.myriad.api.codec.JsonWriter;

/** The responses of a {@link ReviewWebhook}, each with its own time to live. Thread-safe. */
public final class ReviewCache {
    private static final int MAX_BYTES = 16 << 20;
    /** The estimated size of an entry without its status. */
    private static final int ENTRY_BYTES = 512;

    private record Entry(JsonNode status, Instant expiry) {}

    private final Cache<HashCode, Entry> entries = Caches.withMaximumWeight(MAX_BYTES,
            (_, entry) -> ENTRY_BYTES + entry.status.toString().length());
    private final InstantSource clock;

    public ReviewCache(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns the status of the review with this spec, or null if it is absent or has expired. */
    public @Nullable JsonNode get(ObjectNode spec) {
        Entry entry = entries.getIfPresent(key(spec));
        return entry != null && clock.instant().isBefore(entry.expiry) ? entry.status : null;
    }

    /** Caches a status, unless its time to live is zero. */
    public void put(ObjectNode spec, JsonNode status, Duration timeToLive) {
        if (timeToLive.isPositive()) {
            entries.put(key(spec), new Entry(status, clock.instant().plus(timeToLive)));
        }
    }

    /** Keys are digests, because a spec can be large or contain a token. */
    private static HashCode key(ObjectNode spec) {
        return Hashing.sha256().hashBytes(JsonWriter.write(spec));
    }
}
