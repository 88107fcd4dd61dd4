package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ContinueToken;
import io.myriad.apiserver.storage.KeyValueStore.CompactedException;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.ObjectStorage.ListResult;
import io.myriad.apiserver.storage.StorageStatus;
import io.myriad.apiserver.storage.StoredKind;

/** Serves list requests from a snapshot of the cache, or from the store if the cache lacks the resource version. */
final class ListReader {
    private static final Comparator<CachedObject> KEY_ORDER = (left, right) -> KeyOrder.compare(left.namespace(),
            left.name(), right.namespace(), right.name());
    private static final int MAX_STORE_PAGE = 1_000;

    private final String groupResource;
    private final ResourceStore store;
    private final CacheCore core;

    ListReader(String groupResource, ResourceStore store, CacheCore core) {
        this.groupResource = groupResource;
        this.store = store;
        this.core = core;
    }

    /** Returns all objects of a snapshot that match a filter, in key order. */
    List<CachedObject> select(CacheState state, SelectionFilter filter) {
        requireReadable(state, filter, namespaceStart(filter), null);
        return select(state, filter, namespaceStart(filter), namespaceEnd(state.tree(), filter), 0).objects();
    }

    /**
     * Fails if the filter may select an unreadable object in a range of keys.
     *
     * @param last the last key, or null for the end of the namespace
     */
    private void requireReadable(CacheState state, SelectionFilter filter, String from, @Nullable String last) {
        ObjectTree unreadable = state.tree().unreadable();
        if (unreadable.size() > 0) {
            int end = last == null ? namespaceEnd(unreadable, filter) : unreadable.rank(last + '\0');
            requireReadable(unreadable.list(Math.min(unreadable.rank(from), end), end), filter);
        }
    }

    private void requireReadable(List<CachedObject> objects, SelectionFilter filter) {
        List<CachedObject.Unreadable> unreadable = objects.stream().filter(filter::failsOn)
                .map(CachedObject.Unreadable.class::cast).toList();
        if (!unreadable.isEmpty()) {
            throw StorageStatus.unreadable(groupResource, unreadable);
        }
    }

    /** Estimates the work of a list of the latest snapshot; a {@code limit} of 0 means all. */
    ObjectStorage.Estimate estimate(SelectionFilter filter, long limit) {
        CacheState state = core.state();
        if (filter.isNothing() || filter.isSingle(core.kind())) {
            return ObjectStorage.Estimate.NONE;
        }
        if (!state.ready()) {
            return ObjectStorage.Estimate.UNKNOWN;
        }
        ObjectTree tree = state.tree();
        int all = Math.max(0, namespaceEnd(tree, filter) - tree.rank(namespaceStart(filter)));
        long objects = filter.isWholeNamespace()
                ? Math.min(all, limit == 0 ? all : limit)
                : core.indexes().estimate(filter, all);
        return new ObjectStorage.Estimate(true, objects, objects * core.meanEncodedBytes());
    }

    private static String namespaceStart(SelectionFilter filter) {
        return filter.namespace().isEmpty() ? "" : filter.namespace() + "/";
    }

    private int namespaceEnd(ObjectTree tree, SelectionFilter filter) {
        String start = core.kind().namespaced() ? namespaceStart(filter) : "";
        return start.isEmpty() ? tree.size() : tree.rank(StoredKind.end(start));
    }

    /**
     * Returns one page of a list.
     *
     * @param view the snapshot to list and the resource version to report
     * @param prefix the key prefix omitted from continue tokens: the requested namespace and a slash, or empty
     * @param start the start key relative to {@code prefix}, or empty
     * @param limit the maximum number of objects, 0 for all
     */
    ListResult page(WatchCache.View view, SelectionFilter filter, String prefix, String start, long limit) {
        CacheState state = view.state();
        String from = start.isEmpty() ? namespaceStart(filter) : prefix + start;
        int end = namespaceEnd(state.tree(), filter);
        Selected selected = select(state, filter, from, end, limit == 0 ? 0 : limit + 1);
        List<CachedObject> found = selected.objects();
        if (limit == 0 || found.size() < limit || filter.isSingle(core.kind())) {
            requireReadable(state, filter, from, null);
            return new ListResult(view.revision(), found, "", null, selected.scanned());
        }
        List<CachedObject> items = found.subList(0, (int) limit);
        String last = KeyOrder.key(items.getLast().namespace(), items.getLast().name());
        requireReadable(state, filter, from, last);
        // As upstream, a full page gets a continue token if any object follows, even one that does not match.
        if (state.tree().rank(last) + 1 >= end) {
            return new ListResult(view.revision(), items, "", null, selected.scanned());
        }
        Long remaining = filter.isWholeNamespace() && namespaceStart(filter).equals(prefix)
                ? (Long) (end - state.tree().rank(from) - limit)
                : null;
        return new ListResult(view.revision(), items,
                ContinueToken.after(view.revision(), last.substring(prefix.length())).encode(), remaining,
                selected.scanned());
    }

    /**
     * Returns the matching objects from key {@code from} up to position {@code end}; a {@code limit} of 0 means all.
     */
    private Selected select(CacheState state, SelectionFilter filter, String from, int end, long limit) {
        if (filter.isNothing()) {
            return new Selected(List.of(), 0);
        }
        String name = filter.name();
        if (name != null && filter.isSingle(core.kind())) {
            CachedObject only = state.tree().get(filter.namespace(), name);
            boolean selected = only != null && filter.matches(only) && isFrom(only, from);
            return new Selected(selected ? List.of(only) : List.of(), only == null ? 0 : 1);
        }
        // Clamp the start, so that a continue token cannot escape the namespace.
        int start = Math.clamp(state.tree().rank(from), Math.min(state.tree().rank(namespaceStart(filter)), end), end);
        if (filter.isWholeNamespace()) {
            int to = limit == 0 ? end : (int) Math.min(end, start + limit);
            store.metrics().list("", to - start);
            return new Selected(state.tree().list(start, to), to - start);
        }
        Selected indexed = core.indexes().select(core, state, filter, end - start);
        Selected selected = indexed != null
                ? new Selected(inOrder(indexed.objects(), from, limit), indexed.scanned())
                : scan(state.tree().list(start, end), filter, limit);
        store.metrics().list(indexed == null ? "" : "selector", selected.objects().size());
        return selected;
    }

    private static boolean isFrom(CachedObject object, String from) {
        return KeyOrder.compareToText(object.namespace(), object.name(), from) >= 0;
    }

    private static Selected scan(List<CachedObject> objects, SelectionFilter filter, long limit) {
        List<CachedObject> selected = new ArrayList<>();
        int scanned = 0;
        for (CachedObject object : objects) {
            scanned++;
            if (filter.matches(object)) {
                selected.add(object);
                if (selected.size() == limit) {
                    break;
                }
            }
        }
        return new Selected(selected, scanned);
    }

    /** Sorts and deduplicates the result of an index lookup. */
    private static List<CachedObject> inOrder(List<CachedObject> found, String from, long limit) {
        found.sort(KEY_ORDER);
        List<CachedObject> selected = new ArrayList<>(found.size());
        CachedObject last = null;
        for (CachedObject object : found) {
            if (object != last && isFrom(object, from)) {
                selected.add(object);
                if (selected.size() == limit) {
                    break;
                }
            }
            last = object;
        }
        return selected;
    }

    /**
     * Reads one page of a list from the store, for a resource version that the cache does not have.
     *
     * @param revision the revision to read, or 0 for the current one
     */
    ListResult fromStore(SelectionFilter filter, String prefix, String start, long limit, long revision)
            throws CompactedException {
        String namespaceKey = store.kind().prefix() + (store.kind().namespaced() ? namespaceStart(filter) : "");
        String from = store.kind().prefix() + prefix + start;
        if (KeyOrder.compare(from, namespaceKey) < 0) {
            from = namespaceKey;
        }
        String end = StoredKind.end(namespaceKey);
        List<CachedObject> items = new ArrayList<>();
        long resourceVersion = revision;
        long count = -1;
        long scanned = 0;
        CachedObject next = null;
        while (next == null && !from.isEmpty() && !filter.isNothing()) {
            long wanted = limit == 0 ? MAX_STORE_PAGE : limit + 1 - items.size();
            boolean selective = !filter.isWholeNamespace();
            ResourceStore.Page page = store.page(from, end, resourceVersion,
                    (int) (selective ? MAX_STORE_PAGE : Math.min(wanted, MAX_STORE_PAGE)));
            resourceVersion = revision == 0 ? page.revision() : revision;
            count = count < 0 ? page.count() : count;
            next = take(page.objects(), filter, limit, items);
            scanned += page.objects().size();
            from = page.next();
        }
        requireReadable(items, filter);
        if (next == null) {
            return new ListResult(resourceVersion, items, "", null, scanned);
        }
        String last = KeyOrder.key(items.getLast().namespace(), items.getLast().name());
        Long remaining = filter.isWholeNamespace() && namespaceStart(filter).equals(prefix)
                ? (Long) (count - limit)
                : null;
        return new ListResult(resourceVersion, items,
                ContinueToken.after(resourceVersion, last.substring(prefix.length())).encode(), remaining, scanned);
    }

    /** Adds matching objects to {@code items} up to the limit. Returns the first object beyond the limit, or null. */
    private static @Nullable CachedObject take(List<CachedObject> objects, SelectionFilter filter, long limit,
            List<CachedObject> items) {
        for (CachedObject object : objects) {
            if (filter.matches(object)) {
                if (limit > 0 && items.size() == limit) {
                    return object;
                }
                items.add(object);
            }
        }
        return null;
    }
}
