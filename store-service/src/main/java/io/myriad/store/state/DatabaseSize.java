package io.myriad.store.state;

/**
 * The size of the state on disk, as etcd reports its database size. Logs are not included.
 *
 * @param fileBytes length of the page file
 * @param usedBytes bytes in use
 * @param keyValueBytes size of the key-values in the file
 */
public record DatabaseSize(long fileBytes, long usedBytes, long keyValueBytes) {

    /** Estimates the database size once the file holds key-values of the given total size. */
    DatabaseSize with(long laterBytes) {
        // Compressed values and those in a value store count with their full size, as they would in etcd.
        long laterUsed = Math.max(laterBytes, usedBytes + laterBytes - keyValueBytes);
        return new DatabaseSize(Math.max(fileBytes, laterUsed), laterUsed, laterBytes);
    }
}
