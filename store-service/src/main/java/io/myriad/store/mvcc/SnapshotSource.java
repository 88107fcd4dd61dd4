package io.myriad.store.mvcc;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * All versions of a store at one moment, history included, to be written out while the store continues. Until it is
 * closed, compaction keeps old versions.
 */
public final class SnapshotSource implements AutoCloseable {

    private final MvccStore store;
    private final StoreView view;
    private final long compactedRevision;
    private final Footprint footprint;

    /** Captures the current state. Called by the writer's thread. */
    public SnapshotSource(MvccStore store) {
        this.store = store;
        this.view = store.pin();
        this.compactedRevision = store.compactedRevision();
        this.footprint = store.footprint();
    }

    /** Receives the key versions of a snapshot. */
    @FunctionalInterface
    public interface Sink {
        void accept(KeyVersion version) throws IOException;
    }

    public long revision() {
        return view.revision();
    }

    public long compactedRevision() {
        return compactedRevision;
    }

    /** Returns the size of all key versions in this snapshot. */
    public Footprint footprint() {
        return footprint;
    }

    /**
     * Evicts values that exceed the memory budget. All values of this snapshot must already be readable from the
     * store's {@link ValueSource}. Any thread may call this, one at a time.
     */
    public void evict() {
        store.values().evict(view, footprint);
    }

    /** Passes all versions, with their values, to the sink in revision order. May be called from any thread. */
    public void forEach(Sink sink) throws IOException {
        forEachLoaded(all(), sink);
    }

    /** Returns all versions in revision order, without loading their values. May be called from any thread. */
    public List<KeyVersion> all() {
        List<KeyVersion> versions = new ArrayList<>();
        view.forEachVersion(versions::add);
        versions.sort(KeyVersion::compareRevisions);
        return versions;
    }

    /** Passes versions of an open snapshot to the sink, with their values, which are read in batches. */
    public static void forEachLoaded(List<KeyVersion> versions, Sink sink) throws IOException {
        for (KeyVersion version : new LoadingVersions(versions)) {
            sink.accept(version);
        }
    }

    /**
     * Returns the versions that reads can return, in revision order and without loading their values: all versions
     * after the compact revision, and for each key the last earlier one unless it is a tombstone. As in etcd, a
     * tombstone at the compact revision itself is included. May be called from any thread.
     */
    public List<KeyVersion> readable() {
        List<KeyVersion> versions = new ArrayList<>();
        view.forEachVersion(version -> {
            if (version.modRevision() <= compactedRevision && !versions.isEmpty()
                    && versions.getLast() == version.previous()) {
                versions.removeLast();
            }
            if (version.modRevision() >= compactedRevision || !version.isTombstone()) {
                versions.add(version);
            }
        });
        versions.sort(KeyVersion::compareRevisions);
        return versions;
    }

    /**
     * Passes the versions after a revision to the sink in revision order. The history since that revision must have
     * been retained ({@link MvccStore#keepHistoryAfter}). May be called from any thread.
     */
    public void forEachAfter(long revision, Sink sink) throws IOException {
        EventLog.View events = view.events();
        for (long position = events.positionOf(revision + 1); position < events.end(); position++) {
            sink.accept(events.get(position));
        }
    }

    @Override
    public void close() {
        store.unpin();
    }
}
