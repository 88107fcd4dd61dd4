package io.myriad.apiserver.cache;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.storage.CachedObject;

/** A write to an object in the event history. Shared by all watches. */
final class CacheEvent {
    private final long sequence;
    private final long revision;
    private final @Nullable CachedObject before;
    private final @Nullable CachedObject after;
    private final int seconds;
    /** Lazily computed by {@link #deletedObject}; several watches may compute it concurrently. */
    private @Nullable CachedObject deletedObject;

    /**
     * @param sequence the sequence number in the event history
     * @param revision the store revision
     * @param before the previous object, or null for a create
     * @param after the new object, or null for a delete
     * @param seconds the time of receipt, in seconds of the cache's clock
     */
    CacheEvent(long sequence, long revision, @Nullable CachedObject before, @Nullable CachedObject after, int seconds) {
        if (before == null && after == null) {
            throw new IllegalArgumentException("event has no object");
        }
        this.sequence = sequence;
        this.revision = revision;
        this.before = before;
        this.after = after;
        this.seconds = seconds;
    }

    long sequence() {
        return sequence;
    }

    long revision() {
        return revision;
    }

    @Nullable
    CachedObject before() {
        return before;
    }

    @Nullable
    CachedObject after() {
        return after;
    }

    /** Returns the new object, or the previous one for a delete. */
    CachedObject object() {
        if (after != null) {
            return after;
        }
        if (before == null) {
            throw new IllegalStateException("event has no object");
        }
        return before;
    }

    int seconds() {
        return seconds;
    }

    /** Returns the size of the version that only the history retains, whether or not it shares a base. */
    long retainedBytes() {
        return before == null ? 0 : before.size();
    }

    /** Returns the previous object with the event's resource version, as sent in a DELETED watch event. */
    CachedObject deletedObject(ResourceStore store) {
        CachedObject made = deletedObject;
        if (made == null) {
            CachedObject last = before;
            if (last == null) {
                throw new IllegalStateException("no object existed before revision " + revision);
            }
            made = store.atRevision(last, revision);
            deletedObject = made;
        }
        return made;
    }
}
