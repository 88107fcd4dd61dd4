package io.myriad.apiserver.cache;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.collect.Comparators;
import org.jspecify.annotations.Nullable;

import io.myriad.api.cache.Caches;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.WriteFailedException;

/**
 * Makes room for new objects by deleting old ones: Normal Events first, and Warnings only if they fill nearly all of the
 * room. Each creation does its share of the deletions, so Events cannot be created faster than room is made. The deletions
 * are conditional, which lets several API servers make them. Thread-safe.
 */
final class EventEviction implements CacheMemory.Expiring {
    /** More than one, so that Events shrink when other objects need the memory. */
    private static final int DELETIONS_PER_CREATION = 4;
    /** Normal Events keep this fraction of the room, so that the latest ones survive a flood of Warnings. */
    private static final int NORMAL_SHARE_DIVISOR = 10;
    /** One scan of all Events selects this fraction of one type for deletion. */
    private static final int VICTIMS_DIVISOR = 20;
    private static final int MAX_IN_FLIGHT = 16_384;
    private static final Comparator<CachedObject> OLDEST_FIRST = Comparator
            .comparingLong(CachedObject::resourceVersion);

    private final CacheCore core;
    private final CacheMemory memory;
    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<CachedObject> victims = new ArrayDeque<>();
    /** The victims that were handed out. The cache has them until their deletion arrives from the store. */
    private final Cache<CachedObject, Boolean> deleted = Caches.withWeakKeys(MAX_IN_FLIGHT);

    EventEviction(CacheCore core, CacheMemory memory) {
        this.core = core;
        this.memory = memory;
    }

    @Override
    public long bytes() {
        return core.objectBytes();
    }

    @Override
    public void makeRoom(long bytes) {
        long room = memory.roomForExpiring(core.objectBytes());
        long excess = core.objectBytes() + bytes - room;
        for (int deletions = 0; excess > 0 && deletions < DELETIONS_PER_CREATION; deletions++) {
            CachedObject victim = nextVictim(room);
            if (victim == null) {
                return;
            }
            try {
                // A conflict usually means that another API server has deleted it, for a creation of its own.
                if (core.store().remove(victim) != null) {
                    excess -= CacheMemory.sizeOf(victim);
                    core.store().metrics().evicted(isWarning(victim) ? "Warning" : "Normal");
                }
            } catch (WriteFailedException _) {
                // The new object is not to blame. The next scan selects the victim again.
                deleted.invalidate(victim);
                return;
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // the cache holds one instance of each version
    private @Nullable CachedObject nextVictim(long room) {
        lock.lock();
        try {
            ObjectTree events = core.state().tree();
            while (!victims.isEmpty()
                    && events.get(victims.getFirst().namespace(), victims.getFirst().name()) != victims.getFirst()) {
                victims.remove();
            }
            if (victims.isEmpty()) {
                victims.addAll(select(events, room));
            }
            CachedObject victim = victims.poll();
            if (victim != null) {
                deleted.put(victim, true);
            }
            return victim;
        } finally {
            lock.unlock();
        }
    }

    private List<CachedObject> select(ObjectTree events, long room) {
        List<CachedObject> normal = new ArrayList<>();
        List<CachedObject> warnings = new ArrayList<>();
        long normalBytes = 0;
        for (CachedObject event : events.list()) {
            if (deleted.getIfPresent(event) != null || event instanceof CachedObject.Unreadable) {
                continue;
            }
            if (isWarning(event)) {
                warnings.add(event);
            } else {
                normal.add(event);
                normalBytes += CacheMemory.sizeOf(event);
            }
        }
        List<CachedObject> yielding = warnings.isEmpty() || normalBytes > room / NORMAL_SHARE_DIVISOR
                ? normal
                : warnings;
        return yielding.stream().collect(Comparators.least(1 + yielding.size() / VICTIMS_DIVISOR, OLDEST_FIRST));
    }

    private boolean isWarning(CachedObject event) {
        return core.indexer().field(event, "type").equals("Warning");
    }
}
