package io.myriad.apiserver.storage;

import java.util.IdentityHashMap;

/** The total size of a set of objects: encoded, and in memory, where a shared base counts once. Not thread-safe. */
public final class ObjectSizes {
    private final IdentityHashMap<byte[], Integer> usersOfBases = new IdentityHashMap<>();
    private long count;
    private long encodedBytes;
    private long residentBytes;

    public void add(CachedObject object) {
        count++;
        encodedBytes += object.size();
        residentBytes += object.head().length;
        if (object instanceof DeltaObject delta && usersOfBases.merge(delta.base(), 1, Integer::sum) == 1) {
            residentBytes += delta.base().length;
        }
    }

    /** Removes an instance that was added. */
    public void remove(CachedObject object) {
        count--;
        encodedBytes -= object.size();
        residentBytes -= object.head().length;
        if (object instanceof DeltaObject delta
                && usersOfBases.computeIfPresent(delta.base(), (_, users) -> users == 1 ? null : users - 1) == null) {
            residentBytes -= delta.base().length;
        }
    }

    public long count() {
        return count;
    }

    public long encodedBytes() {
        return encodedBytes;
    }

    public long residentBytes() {
        return residentBytes;
    }
}
