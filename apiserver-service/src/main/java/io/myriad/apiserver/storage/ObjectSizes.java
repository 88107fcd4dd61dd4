package io.myriad.apiserver.storage;

import java.util.IdentityHashMap;

/**
 * The total size of a set of objects: encoded, and in memory, where a shared base counts once. Small objects count with
 * their full size, since the limit on memory also has to bound the number of keys in the store. Not thread-safe.
 */
public final class ObjectSizes {
    private final IdentityHashMap<byte[], Integer> usersOfBases = new IdentityHashMap<>();
    private long count;
    private long encodedBytes;
    private long residentBytes;

    public void add(CachedObject object) {
        count++;
        encodedBytes += object.size();
        if (object instanceof DeltaObject delta && object.size() > EventBases.MAX_BYTES) {
            boolean firstUser = usersOfBases.merge(delta.base(), 1, Integer::sum) == 1;
            residentBytes += delta.head().length + (firstUser ? delta.base().length : 0L);
        } else {
            residentBytes += object.size();
        }
    }

    /** Removes an instance that was added. */
    public void remove(CachedObject object) {
        count--;
        encodedBytes -= object.size();
        if (object instanceof DeltaObject delta && object.size() > EventBases.MAX_BYTES) {
            boolean lastUser = usersOfBases.computeIfPresent(delta.base(),
                    (_, users) -> users == 1 ? null : users - 1) == null;
            residentBytes -= delta.head().length + (lastUser ? delta.base().length : 0L);
        } else {
            residentBytes -= object.size();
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
