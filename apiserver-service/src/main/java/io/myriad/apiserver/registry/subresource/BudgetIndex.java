package io.myriad.apiserver.registry.subresource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.SelectorIndex;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.ObjectStorage.ListQuery;
import io.myriad.apiserver.storage.ObjectStorage.VersionMatch;
import io.myriad.apiserver.storage.ObjectStorage.WatchQuery;
import io.myriad.apiserver.storage.Selection;
import io.myriad.apiserver.storage.WatchCursor;

/**
 * Finds the PodDisruptionBudgets that select a pod, with the consistency of a list. Each lookup first applies the
 * events since the previous one, so the index needs no thread and costs nothing without evictions. Thread-safe.
 */
final class BudgetIndex {
    private static final Selection ALL = new Selection("", LabelSelector.everything(), FieldSelector.everything(),
            true);

    private record Entry(CachedObject stored, LabelSelector selector) {}

    private final ObjectStorage storage;
    private final Function<CachedObject, ObjectNode> decoder;
    private final ReentrantLock lock = new ReentrantLock();
    /** By {@code namespace/name}, which are also the items of the index. */
    private final Map<String, Entry> budgets = new HashMap<>();
    private SelectorIndex<String> index = new SelectorIndex<>();
    private @Nullable WatchCursor cursor;

    BudgetIndex(ObjectStorage storage, Function<CachedObject, ObjectNode> decoder) {
        this.storage = storage;
        this.decoder = decoder;
    }

    /** Returns the budgets that select a pod with these labels. It reflects all writes that have completed. */
    List<CachedObject> selecting(String namespace, Map<String, String> labels) {
        // A consistent read waits until the watch cache has all earlier writes, and fails if a budget is unreadable.
        var _ = storage.list(new ListQuery(new Selection(namespace, LabelSelector.everything(),
                FieldSelector.everything()), "", VersionMatch.UNSET, 0, ""));
        lock.lock();
        try {
            if (cursor == null || catchUp(cursor) != null) {
                rebuild();
            }
            return index.selecting(namespace, labels).stream().map(budgets::get).map(Entry::stored).toList();
        } finally {
            lock.unlock();
        }
    }

    private void rebuild() {
        budgets.clear();
        index = new SelectorIndex<>();
        Status failure = catchUp(storage.watch(new WatchQuery(ALL, "", null, false), () -> {}));
        if (failure != null) {
            throw new StatusException(Status.internal("cannot read PodDisruptionBudgets: " + failure.message()));
        }
    }

    /** Applies a watch's events, and keeps it only if all were applied. Returns why it has ended, or null. */
    private @Nullable Status catchUp(WatchCursor watch) {
        cursor = null;
        try {
            for (WatchCursor.Event event = watch.poll(); event != null; event = watch.poll()) {
                if (event.status() != null) {
                    return event.status();
                }
                if (event.object() != null) {
                    apply(event.object(), event.type() == WatchCursor.EventType.DELETED);
                }
            }
            cursor = watch;
            return null;
        } finally {
            if (cursor == null) {
                watch.close();
            }
        }
    }

    private void apply(CachedObject stored, boolean deleted) {
        String key = stored.namespace() + "/" + stored.name();
        Entry before = budgets.remove(key);
        if (before != null) {
            index.remove(stored.namespace(), before.selector, key);
        }
        if (!deleted) {
            Entry now = new Entry(stored, stored instanceof CachedObject.Unreadable
                    ? LabelSelector.everything()
                    : selector(decoder.apply(stored)));
            budgets.put(key, now);
            index.add(stored.namespace(), now.selector, key);
        }
    }

    private static LabelSelector selector(ObjectNode budget) {
        try {
            return LabelSelector.of(budget.path("spec").get("selector"));
        } catch (IllegalArgumentException | StatusException e) {
            return LabelSelector.nothing();
        }
    }
}
