package io.myriad.apiserver.cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectSizes;
import io.myriad.apiserver.storage.StorageStatus;

/**
 * Tracks the heap used by all caches. Since every object is kept in memory, a write that would exceed the limit is
 * rejected before it reaches the store; otherwise the server could not load its objects after a restart. Deletes, and
 * updates that do not grow an object, are always accepted. Thread-safe.
 *
 * <p>Updates can make objects that share a base differ, and a restart chooses other bases. Sharing therefore counts only
 * as far as the spare heap could hold the objects with their full size.
 */
final class CacheMemory {
    private static final Logger log = LoggerFactory.getLogger(CacheMemory.class);
    /** Approximate overhead per object: the object header, its name, and its entries in the tree and the indexes. */
    private static final int OBJECT_BYTES = 250;
    /** Growth that is always allowed, because a graceful deletion has to add a deletionTimestamp and finalizers. */
    private static final int FREE_GROWTH_BYTES = 1 << 10;
    /** Recovery from a full cache is logged once usage falls below this percentage of the limit. */
    private static final int RECOVERED_PERCENT = 95;
    /** The share of the limit for objects that expire, which are Events. A burst of them must not displace others. */
    private static final int EXPIRING_PERCENT = 40;
    /** Objects that expire give way while all objects together use more than this percentage of the limit. */
    private static final int EXPIRING_TOTAL_PERCENT = 95;
    /** The share that they keep nevertheless, so that the Warnings about a full cluster can be stored. */
    private static final int EXPIRING_MIN_PERCENT = 1;

    /** A resource other than pods grows only while this fraction of its own size stays free for the others. */
    private static final int SPARE_DIVISOR = 8;
    /** Events give way only gradually, so up to this fraction of the limit must be free of them as well. */
    private static final int IMMEDIATE_SPARE_DIVISOR = 40;

    /** The objects that expire, and give way to others. */
    interface Expiring {
        long bytes();

        /** Deletes some of them if they and a further object of this size exceed their room. */
        void makeRoom(long bytes);
    }

    private final long objectLimit;
    private final long spareBytes;
    private final long historyLimit;
    private final long loadingLimit;
    private final AtomicLong objects = new AtomicLong();
    private final AtomicLong reserved = new AtomicLong();
    private final AtomicLong history = new AtomicLong();
    private final AtomicLong loading = new AtomicLong();
    private final LongAdder rejected = new LongAdder();
    private volatile boolean full;
    private volatile @Nullable Expiring expiring;

    /**
     * @param objectLimit the limit in bytes for current objects
     * @param spareBytes the heap beyond all limits
     * @param historyLimit the limit in bytes for replaced and deleted objects
     * @param loadingLimit the limit in bytes for events buffered while caches initialize
     */
    CacheMemory(long objectLimit, long spareBytes, long historyLimit, long loadingLimit) {
        this.objectLimit = objectLimit;
        this.spareBytes = spareBytes;
        this.historyLimit = historyLimit;
        this.loadingLimit = loadingLimit;
    }

    /** Registers the metrics for memory usage and rejected writes. */
    void register(MeterRegistry metrics) {
        gauge(metrics, "objects", objects);
        gauge(metrics, "history", history);
        gauge(metrics, "loading", loading);
        Gauge.builder("myriad_cache_objects_limit_bytes", () -> objectLimit).register(metrics);
        FunctionCounter.builder("myriad_cache_refused_writes", rejected, LongAdder::sum).register(metrics);
    }

    private static void gauge(MeterRegistry metrics, String part, AtomicLong bytes) {
        Gauge.builder("myriad_cache_memory_bytes", bytes, AtomicLong::get).tag("part", part).strongReference(true)
                .register(metrics);
    }

    /** Returns the estimated heap size of an object in bytes. */
    static long sizeOf(CachedObject object) {
        return object.size() + OBJECT_BYTES;
    }

    /** Returns the estimated heap size of an object that is about to be stored. */
    static long sizeOf(byte[] stored) {
        return stored.length + (long) OBJECT_BYTES;
    }

    /** Returns the bytes with which the objects of one resource count against the limit. */
    long charge(ObjectSizes sizes) {
        long overhead = sizes.count() * OBJECT_BYTES;
        long full = sizes.encodedBytes() + overhead;
        long least = (long) ((double) full * ((double) objectLimit / (double) (objectLimit + spareBytes)));
        return Math.clamp(sizes.residentBytes() + overhead, least, full);
    }

    /** Returns the memory that a resource whose objects expire may use, given how much it uses now. */
    long roomForExpiring(long used) {
        long percent = objectLimit / 100;
        long leftByOthers = percent * EXPIRING_TOTAL_PERCENT - (objects.get() - used);
        return Math.clamp(leftByOthers, percent * EXPIRING_MIN_PERCENT, percent * EXPIRING_PERCENT);
    }

    void expiring(Expiring events) {
        expiring = events;
    }

    /** Returns how much a resource whose objects expire may write before its cache has to count it. */
    long uncountedLimit() {
        return objectLimit / 100 * EXPIRING_MIN_PERCENT;
    }

    /** Adds to the memory used by current objects; {@code bytes} may be negative. */
    void addObjects(long bytes) {
        if (objects.addAndGet(bytes) < objectLimit / 100 * RECOVERED_PERCENT && full) {
            full = false;
            log.info("Object memory is below its limit again, accepting writes");
        }
    }

    /** Adds to the memory used by the event histories; {@code bytes} may be negative. */
    void addHistory(long bytes) {
        history.addAndGet(bytes);
    }

    /** Returns the number of bytes by which the event histories exceed their limit. */
    long historyExcess() {
        return history.get() - historyLimit;
    }

    /** Adds to the memory used by events buffered during initialization. Returns false if that exceeds the limit. */
    boolean addLoading(long bytes) {
        return loading.addAndGet(bytes) <= loadingLimit;
    }

    /** Like {@link #addLoading} for past events, which are optional and so leave half of the limit to new ones. */
    boolean addPast(long bytes) {
        return loading.addAndGet(bytes) <= loadingLimit / 2;
    }

    /** Returns the memory to reserve for an update of an object. */
    static long growth(CachedObject replaced, byte[] stored) {
        long growth = (long) stored.length - replaced.size();
        return growth <= FREE_GROWTH_BYTES ? 0 : growth;
    }

    /**
     * Makes Events give way to a write, and rejects it if its resource would leave too little to the others.
     *
     * @param resourceBytes the memory that the resource uses already
     * @throws io.myriad.api.StatusException 507 if the resource must not grow
     */
    void requireShare(String groupResource, long resourceBytes, long bytes) {
        Expiring events = expiring;
        if (events != null && objects.get() + bytes > objectLimit / 100 * EXPIRING_TOTAL_PERCENT) {
            events.makeRoom(bytes);
        }
        long free = objectLimit - objects.get() - reserved.get() - bytes;
        long spare = resourceBytes / SPARE_DIVISOR;
        // A large cluster's pods are most of its objects, and all other writes serve to start them.
        if (free >= 0 && !groupResource.equals("pods") && (free + (events == null ? 0 : events.bytes()) < spare
                || free < Math.min(spare, objectLimit / IMMEDIATE_SPARE_DIVISOR))) {
            rejected.increment();
            throw StorageStatus.insufficientStorage(groupResource + " use " + (resourceBytes >> 20)
                    + " MiB of the API server's memory, limit " + (objectLimit >> 20) + " MiB, and the remaining "
                    + (free >> 20) + " MiB are kept for other resources: delete " + groupResource
                    + " or increase the API server's heap");
        }
    }

    /**
     * Reserves memory for an object that is about to be written, until {@link #release} is called.
     *
     * @throws io.myriad.api.StatusException 507 if the limit would be exceeded
     */
    void reserve(long bytes) {
        long used = objects.get() + reserved.addAndGet(bytes);
        if (used <= objectLimit) {
            return;
        }
        reserved.addAndGet(-bytes);
        rejected.increment();
        if (!full) {
            full = true;
            log.warn("Objects use {} MiB of memory, limit {} MiB: rejecting writes that add data", used >> 20,
                    objectLimit >> 20);
        }
        throw StorageStatus
                .insufficientStorage("objects use " + (used - bytes >> 20) + " MiB of the API server's memory, limit "
                        + (objectLimit >> 20) + " MiB: delete objects or increase the API server's heap");
    }

    /** Releases a reservation after the write has completed or failed. */
    void release(long admitted) {
        reserved.addAndGet(-admitted);
    }
}
