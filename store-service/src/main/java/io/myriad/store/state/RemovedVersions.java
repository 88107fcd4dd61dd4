package io.myriad.store.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** The versions that compaction removed since the last checkpoint, twelve bytes each. Any thread may read the sizes. */
final class RemovedVersions {

    /** Number of versions sorted at a time, which bounds the memory for sorting. */
    private static final int SORTED_AT_ONCE = 1 << 18;

    private long[] revisions = new long[64];
    private int[] subRevisions = new int[64];
    private volatile int size;
    private volatile long bytes;

    /** Receives the revision and sub-revision of removed versions. */
    @FunctionalInterface
    interface Sink {
        void accept(long modRevision, int subRevision) throws IOException;
    }

    private record Version(long modRevision, int subRevision) {}

    int size() {
        return size;
    }

    /** Returns the size of the removed key-values. */
    long bytes() {
        return bytes;
    }

    void add(long modRevision, int subRevision, int versionBytes) {
        bytes += versionBytes;
        add(modRevision, subRevision);
    }

    void add(long modRevision, int subRevision) {
        if (size == revisions.length) {
            revisions = Arrays.copyOf(revisions, size * 2);
            subRevisions = Arrays.copyOf(subRevisions, size * 2);
        }
        revisions[size] = modRevision;
        subRevisions[size++] = subRevision;
    }

    /**
     * Passes the versions to the sink in batches of {@value #SORTED_AT_ONCE}, each sorted by revision. The page file
     * has the same order, so a page that loses several versions is written once.
     */
    void forEach(Sink sink) throws IOException {
        for (int from = 0; from < size; from += SORTED_AT_ONCE) {
            List<Version> part = new ArrayList<>();
            for (int i = from; i < Math.min(size, from + SORTED_AT_ONCE); i++) {
                part.add(new Version(revisions[i], subRevisions[i]));
            }
            part.sort(Comparator.comparingLong(Version::modRevision));
            for (Version version : part) {
                sink.accept(version.modRevision, version.subRevision);
            }
        }
    }
}
