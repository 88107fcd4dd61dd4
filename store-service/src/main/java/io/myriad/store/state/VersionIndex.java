package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;

import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.page.PageReader;
import io.myriad.store.page.PageTransaction;

/**
 * Writes the index of a page file: a second entry for each version, without its value. A starting member reads these
 * entries in place of the versions. A file has an entry for every version, or no index at all.
 */
final class VersionIndex {

    private final PageTransaction transaction;
    private ByteBuffer buffer = ByteBuffer.allocate(1 << 10);

    VersionIndex(PageTransaction transaction) {
        this.transaction = transaction;
    }

    static boolean existsIn(PageReader state) throws IOException {
        return state.get(StateEntries.firstIndex()) != null;
    }

    boolean exists() throws IOException {
        return transaction.get(StateEntries.firstIndex()) != null;
    }

    /** Begins an index. The transaction must then add all versions. */
    void create() throws IOException {
        transaction.put(StateEntries.firstIndex(), new byte[0]);
    }

    void drop() throws IOException {
        transaction.deleteRange(StateEntries.firstIndex(), StateEntries.firstSection());
    }

    void add(KeyVersion version) throws IOException {
        add(version.modRevision(), version.subRevision(), version.smallestForm(), version.isTombstone());
    }

    /** Adds the version of an entry, whose value is not in a value store. */
    void add(ByteBuffer key, ByteBuffer value) throws IOException {
        ByteBuffer content = StateEntries.content(value);
        add(StateEntries.modRevision(key), StateEntries.subRevision(key),
                StateEntries.isCompressed(value)
                        ? CompressedKeyValue.reference(content)
                        : KeyVersion.reference(StateEntries.bytes(content)),
                StateEntries.isTombstone(value));
    }

    private void add(long modRevision, int subRevision, byte[] form, boolean tombstone) throws IOException {
        buffer = KeyVersion.isResident(form)
                ? StateEntries.version(form, tombstone, buffer)
                : StateEntries.reference(form, buffer);
        transaction.put(StateEntries.indexKey(modRevision, subRevision), buffer);
    }

    void remove(long modRevision, int subRevision) throws IOException {
        transaction.delete(StateEntries.indexKey(modRevision, subRevision));
    }
}
