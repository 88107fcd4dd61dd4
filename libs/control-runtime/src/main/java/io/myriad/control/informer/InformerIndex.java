package io.myriad.control.informer;

import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.LabelSelector;

/**
 * An index that an informer maintains. The instance is the handle for lookups, so it is created once and stored in a
 * constant. Its function must depend only on the cached value.
 */
public sealed interface InformerIndex<T> permits Index, InformerIndex.ByLabels, InformerIndex.BySelector {
    /**
     * The index for {@link Informer#selectedBy}: the objects that a selector matches.
     *
     * @param labels returns an object's labels, or null to leave the object out
     */
    record ByLabels<T>(Function<T, @Nullable Map<String, String>> labels) implements InformerIndex<T> {}

    /**
     * The index for {@link Informer#selecting}: the objects whose selector matches a set of labels.
     *
     * @param selector returns an object's selector
     */
    record BySelector<T>(Function<T, LabelSelector> selector) implements InformerIndex<T> {}
}
