package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.store.page.PageReader;
import io.myriad.store.page.PageTransaction;

/** Writes the entries of versions in one transaction, and compresses the large ones. */
final class VersionWriter implements AutoCloseable {

    private static final int BUFFER_BYTES = 64 << 10;

    private final PageTransaction transaction;
    private final boolean compress;
    private final Set<Integer> retiring;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    /** Read for the first large value. */
    private @Nullable Dictionaries dictionaries;
    private @Nullable ReplacedVersions replaced;

    /** @param retiring the numbers of dictionaries that must not be used */
    VersionWriter(PageTransaction transaction, boolean compress, Set<Integer> retiring) {
        this.compress = compress;
        this.transaction = transaction;
        this.retiring = retiring;
    }

    /**
     * Begins to replace the versions of a state. All versions of the new state must follow in order,
     * and then {@link #finish}.
     *
     * @param before the state on which the transaction began
     */
    void replace(PageReader before) throws IOException {
        replaced = new ReplacedVersions(before, transaction);
    }

    /** Writes a version with its value.  */
    void put(long modRevision, int subRevision, byte[] keyValue, boolean tombstone) throws IOException {
        byte[] key = StateEntries.versionKey(modRevision, subRevision);
        if (replaced == null || !replaced.advanceTo(key, keyValue)) {
            transaction.put(key, !compress || tombstone || keyValue.length < CompressedKeyValue.MIN_BYTES
                    ? StateEntries.version(keyValue, tombstone, buffer)
                    : dictionaries().compress(keyValue, buffer));
        }
    }

    /** Whether the next version can be written as another member has stored it. One that the old state has is compared instead. */
    boolean acceptsAsStored(long modRevision, int subRevision) throws IOException {
        return compress && (replaced == null || !replaced.reaches(StateEntries.versionKey(modRevision, subRevision)));
    }

    /** Writes a version that another member has compressed, with the number that {@link #adopt} gave its dictionary. */
    void putCompressed(long modRevision, int subRevision, ByteBuffer compressed, int dictionary) throws IOException {
        transaction.put(StateEntries.versionKey(modRevision, subRevision),
                StateEntries.compressedVersion(compressed, dictionary, buffer));
    }

    /** See {@link Dictionaries#adopt}. */
    OptionalInt adopt(byte[] dictionary) throws IOException {
        return dictionaries().adopt(dictionary);
    }

    /** Writes a version whose value is in the value store. */
    void putReference(long modRevision, int subRevision, byte[] reference) throws IOException {
        byte[] key = StateEntries.versionKey(modRevision, subRevision);
        if (replaced == null || !replaced.advanceTo(key, reference)) {
            transaction.put(key, StateEntries.reference(reference, buffer));
        }
    }

    private Dictionaries dictionaries() throws IOException {
        if (dictionaries == null) {
            dictionaries = new Dictionaries(transaction, retiring);
        }
        return dictionaries;
    }

    /** Deletes the remaining versions of a replaced state. To be called after the last version. */
    void finish() throws IOException {
        if (replaced != null) {
            replaced.deleteRest();
        }
    }

    @Override
    public void close() {
        if (dictionaries != null) {
            dictionaries.close();
        }
        if (replaced != null) {
            replaced.close();
        }
    }
}
