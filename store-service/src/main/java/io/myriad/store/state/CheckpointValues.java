package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.page.PageReader;
import io.myriad.store.value.ExternalValues;
import io.myriad.store.value.ValueStoreUnavailableException;

/**
 * Stores the values of a checkpoint: in the page file, or in a value store with only a reference in the page file.
 *
 * <p>Values are put into the value store before the page file refers to them, and deleted after it no longer does.
 * Values never change, and deleting one twice does no harm. So a crash in between leaves at worst unreferenced values,
 * which the next checkpoint of this process deletes.
 *
 * <p>{@link #read} is thread-safe; everything else is for one thread at a time.
 */
interface CheckpointValues {

    /** Writes the entry of a version. */
    void put(VersionWriter writer, long modRevision, int subRevision, byte[] keyValue, boolean tombstone)
            throws IOException;

    /** Flushes the values to the value store. To be called before the transaction commits. */
    void flush() throws IOException;

    /** Deletes the values of versions that the page file no longer refers to. */
    void deleted(RemovedVersions versions);

    /** Deletes the values that only the old state refers to, after the page file's state was replaced. */
    void replaced(PageReader before, PageReader after) throws IOException;

    /** Deletes all values. Called when the page file holds no state. */
    void clear() throws IOException;

    /** See {@link ExternalValues#hasLostValues}. */
    boolean hasLostValues();

    /** Whether entries that refer to values in a value store can be read. */
    boolean allowsReferences();

    /** Reads full key-values; an element is null if its version does not exist. */
    byte[][] read(PageReader file, long[] modRevisions, int[] subRevisions) throws IOException;

    /** Stores all values in the page file, the large ones compressed. */
    final class InFile implements CheckpointValues {
        @Override
        public void put(VersionWriter writer, long modRevision, int subRevision, byte[] keyValue,
                boolean tombstone) throws IOException {
            writer.put(modRevision, subRevision, keyValue, tombstone);
        }

        @Override
        public void flush() {}

        @Override
        public void deleted(RemovedVersions versions) {}

        @Override
        public void replaced(PageReader before, PageReader after) {}

        @Override
        public void clear() {}

        @Override
        public boolean hasLostValues() {
            return false;
        }

        @Override
        public boolean allowsReferences() {
            return false;
        }

        @Override
        public byte[][] read(PageReader file, long[] modRevisions, int[] subRevisions) throws IOException {
            byte[][] keys = new byte[modRevisions.length][];
            for (int i = 0; i < keys.length; i++) {
                keys[i] = StateEntries.versionKey(modRevisions[i], subRevisions[i]);
            }
            byte[][] values = new byte[keys.length][];
            try (VersionReader reader = new VersionReader(file)) {
                file.getAll(keys, (index, value) -> {
                    if (value != null) {
                        values[index] = reader.keyValue(modRevisions[index], value);
                    }
                });
            }
            return values;
        }
    }

    /** Stores long values in the value store and short ones in the page file. */
    final class InValueStore implements CheckpointValues {
        private static final Logger log = LoggerFactory.getLogger(CheckpointValues.class);

        private final ExternalValues values;
        private RemovedVersions toDelete = new RemovedVersions();
        /**
         * Whether the value store is full, so that values go to the page file. Compaction can free space there only
         * after a checkpoint, so checkpoints must not fail meanwhile.
         */
        private boolean full;

        InValueStore(ExternalValues values) {
            this.values = values;
        }

        @Override
        public void put(VersionWriter writer, long modRevision, int subRevision, byte[] keyValue,
                boolean tombstone) throws IOException {
            byte[] reference = tombstone || full ? keyValue : KeyVersion.reference(keyValue);
            if (reference == keyValue) {
                writer.put(modRevision, subRevision, keyValue, tombstone);
                return;
            }
            try {
                values.put(modRevision, subRevision, keyValue);
            } catch (ValueStoreUnavailableException e) {
                throw noted(e);
            }
            writer.putReference(modRevision, subRevision, reference);
        }

        @Override
        public void flush() throws IOException {
            try {
                values.flush();
            } catch (ValueStoreUnavailableException e) {
                throw noted(e);
            }
        }

        private ValueStoreUnavailableException noted(ValueStoreUnavailableException fault) {
            if (fault.isFull() && !full) {
                full = true;
                log.warn("Keeping new values in the page file until compaction frees space: {}", fault.getMessage());
            }
            return fault;
        }

        @Override
        public void deleted(RemovedVersions versions) {
            try {
                versions.forEach(toDelete::add);
                toDelete.forEach(values::delete);
                values.flush();
                full &= toDelete.size() == 0;
                toDelete = new RemovedVersions();
            } catch (IOException e) {
                log.warn("Failed to delete {} obsolete values from the value store: {}", toDelete.size(),
                        e.getMessage());
            }
        }

        @Override
        public void replaced(PageReader before, PageReader after) throws IOException {
            RemovedVersions removed = new RemovedVersions();
            before.visit(StateEntries.firstVersion(), null, (key, value) -> {
                long modRevision = StateEntries.modRevision(key);
                int subRevision = StateEntries.subRevision(key);
                if (StateEntries.isReference(key, value)
                        && after.get(StateEntries.versionKey(modRevision, subRevision)) == null) {
                    removed.add(modRevision, subRevision);
                }
                return true;
            });
            deleted(removed);
        }

        @Override
        public void clear() throws IOException {
            values.clear();
        }

        @Override
        public boolean hasLostValues() {
            return values.hasLostValues();
        }

        @Override
        public boolean allowsReferences() {
            return true;
        }

        /** Values written before the value store was configured are still in the file. */
        @Override
        public byte[][] read(PageReader from, long[] modRevisions, int[] subRevisions) throws IOException {
            byte[][] found = values.getAll(modRevisions, subRevisions);
            try (VersionReader reader = new VersionReader(from)) {
                for (int i = 0; i < found.length; i++) {
                    ByteBuffer entry = found[i] != null
                            ? null
                            : from.get(StateEntries.versionKey(modRevisions[i], subRevisions[i]));
                    if (entry != null && !StateEntries.isReference(entry)) {
                        found[i] = reader.keyValue(modRevisions[i], entry);
                    }
                }
            }
            return found;
        }
    }
}
