package io.myriad.apiserver.storage;

import java.util.List;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;

/**
 * The store: keys and values with a single revision counter, as in etcd. Calls block the calling virtual thread for a
 * bounded time. Thread-safe.
 *
 * <p>Failures are {@link StatusException}: ServiceUnavailable if the store is unreachable, Timeout if it does not
 * respond in time (a write may still have happened), TooManyRequests, RequestEntityTooLarge.
 */
public interface KeyValueStore extends AutoCloseable {
    /**
     * A key with its value.
     *
     * @param revision the revision that wrote it
     * @param decryptionError why the value is still as it was stored; null if it was decrypted or needs no decryption
     */
    record KeyValue(String key, byte[] value, long revision, @Nullable String decryptionError) {
        public KeyValue(String key, byte[] value, long revision) {
            this(key, value, revision, null);
        }
    }

    /**
     * A page of a range.
     *
     * @param items in key order
     * @param revision the revision of the read
     * @param more whether the range has more keys after these
     * @param count the number of keys in the whole range
     */
    record Page(List<KeyValue> items, long revision, boolean more, long count) {}

    /**
     * A change of a key.
     *
     * @param value the new value, or null if the key was deleted
     * @param revision the revision of the change
     * @param decryptionError as in {@link KeyValue}
     */
    record Change(String key, byte @Nullable [] value, long revision, @Nullable String decryptionError) {
        public Change(String key, byte @Nullable [] value, long revision) {
            this(key, value, revision, null);
        }
    }

    /**
     * The revisions of the store.
     *
     * @param revision the current revision
     * @param compactedRevision the revision up to which an API server has compacted the history; 0 if none has yet
     */
    record Revisions(long revision, long compactedRevision) {}

    /** Receives the events of a watch, one call at a time. Must not wait for other calls to the store. */
    interface Listener {
        /**
         * Delivers changes in the order of revisions, complete up to and including {@code completeRevision}. The
         * changes of one revision are never split over two calls.
         */
        void changes(List<Change> changes, long completeRevision);

        /** All changes up to and including {@code revision} have been delivered. */
        void progress(long revision);

        /**
         * The watch resumed after a lost connection. The store may have been restored from a backup in the meantime, so
         * that further events belong to another history.
         */
        void resumed();

        /** The next revision was compacted. The watch is closed, and there are no further calls. */
        void compacted();
    }

    /** An open watch. */
    interface Watch extends AutoCloseable {
        /** Requests a {@link Listener#progress} notification, which may get lost. Does not block. */
        void requestProgress();

        /** Starts comparing the watch with the store's revision, and moving it to another member when it is stuck. */
        void monitor();

        /** Whether a monitored watch may have been missing changes for several seconds. */
        boolean isStale();

        /** Closes the watch; a call of the listener may still be in progress. */
        @Override
        void close();
    }

    /** The result of an attempt to delete a corrupt value. */
    enum Removal {
        /** The key does not exist. */
        MISSING,
        /** The value is readable and was not deleted. */
        READABLE,
        /** The value was deleted, or would have been in a dry run. */
        REMOVED
    }

    /** The requested revision has been compacted. */
    final class CompactedException extends Exception {
        private static final long serialVersionUID = 1L;

        public CompactedException() {
            super("the revision has been compacted", null, false, false);
        }
    }

    /** Returns the current value of a key, or null. Linearizable. */
    @Nullable
    KeyValue get(String key);

    /**
     * Reads a range.
     *
     * @param start the first key
     * @param end the end of the range, exclusive
     * @param revision the revision to read, or 0 for a linearizable read of the current one
     * @param limit the maximum number of keys
     */
    Page range(String start, String end, long revision, int limit) throws CompactedException;

    /**
     * Creates a key.
     *
     * @param ttlSeconds the minimum time to live, 0 for none
     * @return the revision, or 0 if the key exists
     */
    long create(String key, byte[] value, long ttlSeconds);

    /** Updates a key that was last modified at {@code expectedRevision}; returns 0 on a conflict. */
    long replace(String key, long expectedRevision, byte[] value, long ttlSeconds);

    /** Deletes a key that was last modified at {@code expectedRevision}; returns 0 on a conflict. */
    long remove(String key, long expectedRevision);

    /** Like {@link #get}, but null also if the value has to be rewritten, because its encryption key is not current. */
    default @Nullable KeyValue getUnlessOutdated(String key) {
        return get(key);
    }

    /** Returns the current revision, read from a quorum after this call began. Concurrent callers share a request. */
    Revisions revisions();

    /**
     * Watches a range from {@code fromRevision} on. The watch survives lost connections; only a compaction closes it.
     *
     * @param start the first key
     * @param end the end of the range, exclusive
     * @param executor runs the listener, one task at a time
     */
    Watch watch(String start, String end, long fromRevision, Executor executor, Listener listener);

    /** Cancels all watches and calls. */
    @Override
    void close();
}
