package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

import com.google.common.base.Throwables;

import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.KeyValueStore.Change;
import io.myriad.apiserver.storage.KeyValueStore.CompactedException;
import io.myriad.apiserver.storage.StoredKind;

/** Reads all objects of a resource from the store, in pages of a few megabytes at a single revision. */
final class CacheLoader {
    private static final int FIRST_PAGE = 500;
    private static final int MAX_PAGE = 10_000;
    private static final long PAGE_BYTES = 4L << 20;

    /**
     * The result of the initial list.
     *
     * @param objects all objects at {@code revision}, in key order
     * @param changes the changes after {@code revision}
     * @param complete the revision up to which {@code changes} is complete
     */
    record Loaded(List<CachedObject> objects, long revision, List<Change> changes, long complete) {}

    private final ResourceStore store;
    private volatile int progress;

    CacheLoader(ResourceStore store) {
        this.store = store;
    }

    /** Returns the highest number of objects read by any one attempt, so repeated failures do not count as progress. */
    int progress() {
        return progress;
    }

    /**
     * Reads the recent changes and then lists the objects as they were before them, so that watches started on another
     * API server can resume on this one. A history that is too large or too slow is shortened.
     *
     * @param revisions how many revisions to go back, limited by the last compaction
     */
    Loaded loadWithPast(int revisions, CacheMemory memory) throws CompactedException, InterruptedException {
        KeyValueStore.Revisions now = store.revisions();
        long oldest = Math.max(1, Math.max(now.compactedRevision(), now.revision() - revisions));
        RecentChanges recent = RecentChanges.read(store::changes, oldest, now.revision(), memory::addPast);
        return recent.after() < now.revision() ? loadBefore(recent, now.revision()) : load(ObjectTree.EMPTY);
    }

    private Loaded loadBefore(RecentChanges recent, long complete) throws CompactedException, InterruptedException {
        try {
            List<CachedObject> objects = read(ObjectTree.EMPTY, recent.after()).objects();
            // As in kube-apiserver, the watches of a new custom resource cannot start before its CRD.
            boolean maybeNew = store.kind().encoding() != StoredKind.Encoding.PROTOBUF && objects.isEmpty()
                    && recent.changes().isEmpty();
            long start = maybeNew ? Math.max(recent.after(), store.definitionRevision()) : recent.after();
            if (start <= complete) {
                return new Loaded(objects, start, recent.changes(), complete);
            }
        } catch (CompactedException e) {
            // Another client has compacted the store further: list at the current revision.
        }
        return load(ObjectTree.EMPTY);
    }

    /**
     * Lists the objects at the revision that is current when the first page is read.
     *
     * @param known the objects already cached; unchanged ones are reused to avoid duplicates in memory
     * @throws CompactedException if the revision was compacted before the last page was read
     */
    Loaded load(ObjectTree known) throws CompactedException, InterruptedException {
        return read(known, 0);
    }

    /** @param at the revision to read, or 0 for the current one */
    private Loaded read(ObjectTree known, long at) throws CompactedException, InterruptedException {
        String start = store.kind().prefix();
        String end = StoredKind.end(start);
        KeyValueStore.Page page = store.range(start, end, at, FIRST_PAGE);
        long revision = page.revision();
        List<CachedObject> objects = new ArrayList<>((int) Math.min(page.count(), Integer.MAX_VALUE / 2));
        while (!ResourceStore.next(page).isEmpty()) {
            Future<KeyValueStore.Page> next = readAfter(page, end, revision);
            add(page, known, objects);
            page = await(next);
        }
        add(page, known, objects);
        return new Loaded(objects, revision, List.of(), revision);
    }

    /** Lets the store read the following page while this one is decoded. */
    private Future<KeyValueStore.Page> readAfter(KeyValueStore.Page page, String end, long revision) {
        String start = ResourceStore.next(page);
        long average = page.items().stream().mapToLong(item -> item.value().length).sum() / page.items().size() + 1;
        FutureTask<KeyValueStore.Page> next = new FutureTask<>(
                () -> store.range(start, end, revision, Math.clamp(PAGE_BYTES / average, 1, MAX_PAGE)));
        Thread.ofVirtual().name("fill-next-page").start(next);
        return next;
    }

    private static KeyValueStore.Page await(Future<KeyValueStore.Page> page)
            throws CompactedException, InterruptedException {
        try {
            return page.get();
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            Throwables.throwIfInstanceOf(cause, CompactedException.class);
            Throwables.throwIfUnchecked(cause);
            throw new IllegalStateException(cause);
        }
    }

    private void add(KeyValueStore.Page page, ObjectTree known, List<CachedObject> objects) {
        for (CachedObject object : store.decode(page).objects()) {
            CachedObject old = known.get(object.namespace(), object.name());
            objects.add(old != null && old.resourceVersion() == object.resourceVersion()
                    && !(old instanceof CachedObject.Unreadable)
                            ? old
                            : store.share(object, old));
        }
        progress = Math.max(progress, objects.size());
    }
}
