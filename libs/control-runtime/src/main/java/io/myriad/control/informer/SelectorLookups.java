package io.myriad.control.informer;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.LabelIndex;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.SelectorIndex;

/**
 * An informer's indexes by labels and by selectors. They hold keys, so most updates of an object leave them unchanged.
 * One thread at a time updates, and any thread looks up; each index is guarded by itself.
 */
final class SelectorLookups<T> {
    private final IdentityHashMap<InformerIndex.ByLabels<T>, LabelIndex<ObjectKey>> byLabels = new IdentityHashMap<>(2);
    private final IdentityHashMap<InformerIndex.BySelector<T>, SelectorIndex<ObjectKey>> bySelector = new IdentityHashMap<>(
            2);

    SelectorLookups(List<InformerIndex<T>> indexes) {
        for (InformerIndex<T> index : indexes) {
            if (index instanceof InformerIndex.ByLabels<T> labels) {
                byLabels.put(labels, new LabelIndex<>());
            } else if (index instanceof InformerIndex.BySelector<T> selector) {
                bySelector.put(selector, new SelectorIndex<>());
            }
        }
    }

    /** Applies a change of an object; null stands for its absence. */
    void update(ObjectKey key, @Nullable T before, @Nullable T now) {
        byLabels.forEach((handle, index) -> {
            Map<String, String> from = before == null ? null : handle.labels().apply(before);
            Map<String, String> to = now == null ? null : handle.labels().apply(now);
            if (!Objects.equals(from, to)) {
                synchronized (index) {
                    if (from != null) {
                        index.remove(key.namespace(), from, key);
                    }
                    if (to != null) {
                        index.add(key.namespace(), to, key);
                    }
                }
            }
        });
        bySelector.forEach((handle, index) -> {
            LabelSelector from = before == null ? LabelSelector.nothing() : handle.selector().apply(before);
            LabelSelector to = now == null ? LabelSelector.nothing() : handle.selector().apply(now);
            if (!from.equals(to)) {
                synchronized (index) {
                    index.remove(key.namespace(), from, key);
                    index.add(key.namespace(), to, key);
                }
            }
        });
    }

    List<ObjectKey> selectedBy(InformerIndex.ByLabels<T> handle, String namespace, LabelSelector selector) {
        LabelIndex<ObjectKey> index = declared(byLabels.get(handle));
        synchronized (index) {
            return index.selectedBy(namespace, selector);
        }
    }

    List<ObjectKey> selecting(InformerIndex.BySelector<T> handle, String namespace, Map<String, String> labels) {
        SelectorIndex<ObjectKey> index = declared(bySelector.get(handle));
        synchronized (index) {
            return index.selecting(namespace, labels);
        }
    }

    /** Returns the number of label sets and selectors that lookups have tested. */
    long examined() {
        long sum = 0;
        for (LabelIndex<ObjectKey> index : byLabels.values()) {
            synchronized (index) {
                sum += index.examined();
            }
        }
        for (SelectorIndex<ObjectKey> index : bySelector.values()) {
            synchronized (index) {
                sum += index.examined();
            }
        }
        return sum;
    }

    private static <I> I declared(@Nullable I index) {
        if (index == null) {
            throw new IllegalArgumentException("the informer's spec does not have this index");
        }
        return index;
    }
}
