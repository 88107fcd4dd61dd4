package io.myriad.control.informer;

import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;

/**
 * An informer index, which maps each cached value to zero or more index keys. The instance is the handle for lookups,
 * so it is created once and stored in a constant.
 *
 * @param name the name in metrics and messages
 * @param values the index function, which must depend only on the object's key and value
 */
public record Index<T>(String name, BiFunction<ObjectKey, T, Collection<String>> values)
        implements
            InformerIndex<T> {
    /** Returns an index by namespace. */
    public static <T> Index<T> byNamespace() {
        return new Index<>("namespace", (key, value) -> List.of(key.namespace()));
    }
}
