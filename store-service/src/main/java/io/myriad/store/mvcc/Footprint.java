package io.myriad.store.mvcc;

/**
 * The size of all versions in a store.
 *
 * @param versions number of versions, including history
 * @param keyValueBytes total size of their key-values
 * @param valueBytes the part of {@code keyValueBytes} that can be evicted from memory
 */
public record Footprint(long versions, long keyValueBytes, long valueBytes) {

    /**
     * Approximate heap overhead per version: 32 bytes for the object, 20 for the array header and padding, and 16 for
     * its slots in the index and the history.
     */
    private static final int VERSION_BYTES = 68;

    /** Returns the approximate size of the data that is never evicted from memory. */
    public long indexBytes() {
        return versions * VERSION_BYTES + keyValueBytes - valueBytes;
    }

    /** Returns the size in memory after {@code savedBytes} of values have been evicted. */
    public long memoryBytes(long savedBytes) {
        return indexBytes() + valueBytes - savedBytes;
    }

    /** Maintains a footprint while versions are added and removed. Not thread-safe. */
    static final class Sum {
        private long versions;
        private long keyValueBytes;
        private long valueBytes;

        void add(int bytes, int value) {
            versions++;
            keyValueBytes += bytes;
            valueBytes += value;
        }

        void remove(int bytes, int value) {
            versions--;
            keyValueBytes -= bytes;
            valueBytes -= value;
        }

        Footprint toFootprint() {
            return new Footprint(versions, keyValueBytes, valueBytes);
        }
    }
}
