package io.myriad.control.informer;

import java.util.List;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.Selection;

/**
 * Specifies what an informer watches and caches. Equal specs (with the same extractor instance) share one informer of a
 * factory; specs that differ only in extractor or indexes share one watch.
 *
 * @param resource the watched resource
 * @param namespace the watched namespace, or empty for all
 * @param selection the selectors
 * @param extractor converts each object to its cached value
 * @param indexes the indexes to maintain
 */
public record InformerSpec<T>(GroupVersionResource resource, String namespace, Selection selection,
        Extractor<T> extractor, List<InformerIndex<T>> indexes) {
    public InformerSpec {
        indexes = List.copyOf(indexes);
    }

    /** Returns a spec for all objects of a resource, without indexes. */
    public static <T> InformerSpec<T> of(GroupVersionResource resource, Extractor<T> extractor) {
        return new InformerSpec<>(resource, "", Selection.ALL, extractor, List.of());
    }

    public InformerSpec<T> in(String newNamespace) {
        return new InformerSpec<>(resource, newNamespace, selection, extractor, indexes);
    }

    public InformerSpec<T> select(Selection newSelection) {
        return new InformerSpec<>(resource, namespace, newSelection, extractor, indexes);
    }

    @SafeVarargs
    public final InformerSpec<T> indexed(InformerIndex<T>... newIndexes) {
        return new InformerSpec<>(resource, namespace, selection, extractor, List.of(newIndexes));
    }
}
