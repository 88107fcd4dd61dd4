package io.myriad.store.mvcc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The store in memory, written to a snapshot and read again now and then. */
final class MvccStoreTest extends RevisionStoreContractTest {

    @Override
    RevisionStore create() {
        return new MvccStore();
    }

    @Override
    RevisionStore disturb(RevisionStore store) {
        try (SnapshotSource source = new SnapshotSource((MvccStore) store)) {
            MvccStore.Loader loader = new MvccStore.Loader(source.revision(), source.compactedRevision());
            source.forEach(version -> loader.add(ByteBuffer.wrap(version.keyValue()), version.modRevision(),
                    version.subRevision(),
                    version.isTombstone()));
            MvccStore restored = loader.build();
            restored.view().checkInvariants();
            return restored;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void checkInvariants(RevisionStore store) {
        store.view().checkInvariants();
    }

    private static byte[] key(int number) {
        return Integer.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    /** A writer waits for one step of it, never for all. */
    /** As etcd, for which no compaction is one at revision -1. */
    @Test
    void theBeginningCanBeCompactedOnce() {
        MvccStore store = new MvccStore();
        assertThat(store.compact(0)).isEqualTo(RevisionStatus.AVAILABLE);
        assertThat(store.compact(0)).isEqualTo(RevisionStatus.COMPACTED);
        assertThat(store.compact(1)).isEqualTo(RevisionStatus.AVAILABLE);
    }

    @Test
    void compactionGoesOnInSteps() {
        MvccStore store = new MvccStore();
        WriteView puts = store.begin();
        for (int key = 0; key < 2500; key++) {
            puts.put(key(key), Slice.of(key(key)), 0);
        }
        puts.commit();
        WriteView deletions = store.begin();
        deletions.deleteRange(new KeyRange(key(0), new byte[0]));
        deletions.commit();
        WriteView last = store.begin();
        last.put(key(0), Slice.of(key(0)), 0);
        last.commit();
        store.publish();
        assertThat(store.compact(store.view().revision())).isEqualTo(RevisionStatus.AVAILABLE);
        for (long left = store.versionsToRemove(); left > 0; left = store.versionsToRemove()) {
            assertThat(store.removeCompacted(1000)).isEqualTo(left > 1000);
            assertThat(store.versionsToRemove()).isEqualTo(Math.max(0, left - 1000));
            store.view().checkInvariants();
        }
        assertThat(store.footprint().versions()).isEqualTo(1);
    }
}
