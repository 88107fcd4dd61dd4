package io.myriad.apiserver.storage;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;
import io.myriad.apiserver.storage.KeyValueStore.Change;
import io.myriad.apiserver.storage.KeyValueStore.CompactedException;
import io.myriad.apiserver.storage.KeyValueStore.KeyValue;

/**
 * Finds out from a key's history whether a write without a response was stored.
 *
 * <p>A new object is recognized by its bytes, which include its UID. The bytes of an update do not prove who wrote them:
 * two clients that increment a counter send the same, and only one of them may be told that it succeeded. Updates
 * for which that matters use {@link #requiringAuthorship}.
 */
public final class ReadBack {
    private static final ScopedValue<BooleanSupplier> EQUAL_SUFFICES = ScopedValue.newInstance();
    private static final OptionalLong NOT_STORED = OptionalLong.of(0);
    private static final long MAX_HISTORY_BYTES = 8 << 20;
    private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(5);

    private final KeyValueStore store;

    ReadBack(KeyValueStore store) {
        this.store = store;
    }

    /**
     * Runs an update whose outcome stays unknown if its bytes are stored but another request may have written them.
     *
     * @param idempotent whether it has succeeded even then; evaluated only after a lost response
     */
    public static @Nullable CachedObject requiringAuthorship(BooleanSupplier idempotent,
            Supplier<@Nullable CachedObject> update) {
        return ScopedValue.where(EQUAL_SUFFICES, idempotent).call(() -> Optional.ofNullable(update.get())).orElse(null);
    }

    /**
     * Returns the revision of a write, 0 if it was not stored, or nothing if that is unknown.
     *
     * @param expectedRevision the mod revision that the write required; 0 for a creation
     * @param value null for a deletion
     * @param after a revision that the store had before the write was sent
     * @param to a revision after which the write cannot be applied
     */
    OptionalLong revisionOf(String key, long expectedRevision, byte @Nullable [] value, long after, long to) {
        if (to <= after) {
            return NOT_STORED;
        }
        try {
            List<Change> changes = changes(key, expectedRevision, value, after, to);
            if (changes == null) {
                return OptionalLong.empty();
            }
            for (Change change : changes) {
                if (Arrays.equals(change.value(), value) && follows(key, change.revision(), expectedRevision)) {
                    return expectedRevision == 0 || value == null || EQUAL_SUFFICES.orElse(() -> true).getAsBoolean()
                            ? OptionalLong.of(change.revision())
                            : OptionalLong.empty();
                }
            }
            return NOT_STORED;
        } catch (StatusException | CompactedException e) {
            return OptionalLong.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OptionalLong.empty();
        }
    }

    /** Returns a key's current mod revision, or 0 if it does not exist. */
    long currentRevision(String key) {
        KeyValue current = store.get(key);
        return current == null ? 0 : current.revision();
    }

    /** Returns the changes that may be the write. The current value usually settles that without a watch. */
    private @Nullable List<Change> changes(String key, long expectedRevision, byte @Nullable [] value, long after,
            long to) throws CompactedException, InterruptedException {
        KeyValue current = store.get(key);
        if (current != null && Arrays.equals(current.value(), value)
                && follows(key, current.revision(), expectedRevision)) {
            return List.of(new Change(key, value, current.revision()));
        }
        AtomicLong bytes = new AtomicLong();
        return PastChanges.read(store, key, key + '\0', after, to, HISTORY_TIMEOUT,
                more -> bytes.addAndGet(more) <= MAX_HISTORY_BYTES);
    }

    /** Whether the change at a revision replaced the expected version of the key. */
    private boolean follows(String key, long revision, long expectedRevision) throws CompactedException {
        List<KeyValue> before = store.range(key, key + '\0', revision - 1, 1).items();
        return expectedRevision == (before.isEmpty() ? 0 : before.getFirst().revision());
    }
}
