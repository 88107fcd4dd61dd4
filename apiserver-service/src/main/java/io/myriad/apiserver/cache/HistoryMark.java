package io.myriad.apiserver.cache;

import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.KeyValueStore.Change;
import io.myriad.apiserver.storage.KeyValueStore.CompactedException;
import io.myriad.apiserver.storage.KeyValueStore.KeyValue;

/**
 * Identifies a point in the history of a store, to detect that the store was restored to an older state and may have
 * been written to since. Example: head 120, and revision 118 wrote lease x. A store at revision 90 was restored, and
 * so was one at revision 300 whose revision 118 wrote something else.
 *
 * @param head a revision that the store had reached
 * @param put a value that it had written by then, or null if none is known
 */
record HistoryMark(long head, @Nullable Change put) {

    /** Queries the store and describes how its history diverges from this mark; null if it does not. */
    @Nullable
    String difference(KeyValueStore store) {
        long now = store.revisions().revision();
        if (now < head) {
            return "the revision of the store went backwards from " + head + " to " + now;
        }
        if (put == null || isWritten(store.get(put.key()), put) || wasWritten(store, put)) {
            return null;
        }
        return "the store's revision " + put.revision() + " has changed";
    }

    /**
     * Whether the store has this put at its revision. False if the revision was compacted, since relisting is the safe
     * choice then.
     */
    private static boolean wasWritten(KeyValueStore store, Change put) {
        try {
            List<KeyValue> found = store.range(put.key(), put.key() + '\0', put.revision(), 1).items();
            return !found.isEmpty() && isWritten(found.getFirst(), put);
        } catch (CompactedException e) {
            return false;
        }
    }

    private static boolean isWritten(@Nullable KeyValue found, Change put) {
        return found != null && found.revision() == put.revision() && Arrays.equals(found.value(), put.value());
    }
}
