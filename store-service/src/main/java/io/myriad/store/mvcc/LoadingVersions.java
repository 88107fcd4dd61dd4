package io.myriad.store.mvcc;

import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Iterates over versions with their values. Evicted values are read in batches, so only a few are in memory at a time.
 * Versions should be in revision order, so that each page is read once. The iterator throws the exceptions of
 * {@link KeyVersion#keyValue}.
 */
final class LoadingVersions implements Iterable<KeyVersion> {

    private static final int MAX_VERSIONS = 512;
    /** A batch ends once its versions reach this size. */
    private static final int MAX_BYTES = 4 << 20;

    private final List<KeyVersion> versions;

    LoadingVersions(List<KeyVersion> versions) {
        this.versions = versions;
    }

    @Override
    public Iterator<KeyVersion> iterator() {
        return new Batches();
    }

    private final class Batches implements Iterator<KeyVersion> {
        private final KeyVersion[] batch = new KeyVersion[Math.min(MAX_VERSIONS, versions.size())];
        private int taken;
        private int count;
        private int next;

        @Override
        public boolean hasNext() {
            return next < count || taken < versions.size();
        }

        @Override
        public KeyVersion next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            if (next == count) {
                load();
            }
            return batch[next++];
        }

        private void load() {
            next = 0;
            count = 0;
            for (long bytes = 0; count < batch.length && taken < versions.size() && bytes < MAX_BYTES;) {
                KeyVersion version = versions.get(taken++);
                bytes += version.isResident() ? 0 : version.size();
                batch[count++] = version;
            }
            KeyVersion.load(batch, count);
        }
    }
}
