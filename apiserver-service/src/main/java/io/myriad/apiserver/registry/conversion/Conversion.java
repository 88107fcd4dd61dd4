package io.myriad.apiserver.registry.conversion;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.kind.strategy.Strategy;

/** Converts objects between the stored and a served version of their kind. Pure and thread-safe. */
public interface Conversion {
    /** Converts a stored object to the served version. May modify and return its argument. */
    ObjectNode toServed(ObjectNode stored);

    /** Converts stored objects in advance, if that is faster than {@link #read} for each. May block. */
    default void prepare(Iterable<ObjectNode> stored) {}

    /**
     * Like {@link #toServed}, for an object read from the store, so that the result can be cached by UID and resource
     * version.
     */
    default ObjectNode read(ObjectNode stored) {
        return toServed(stored);
    }

    /**
     * Returns the selectable fields of the served version.
     *
     * @param stored the selectable fields of the storage version
     * @return a map from served field names to stored ones
     */
    default Map<String, String> selectableFields(Set<String> stored) {
        Map<String, String> same = new HashMap<>();
        stored.forEach(field -> same.put(field, field));
        return same;
    }

    /**
     * Returns the strategy for the served version.
     *
     * @param stored the kind's strategy, which by default handles all versions
     */
    default Strategy strategy(Strategy stored) {
        return stored;
    }

    /** Whether the conversion makes remote calls, so that it must not run on an event loop. */
    default boolean blocks() {
        return false;
    }

    /** Converts a served object to the storage version. May modify and return its argument. */
    ObjectNode toStored(ObjectNode served);
}
