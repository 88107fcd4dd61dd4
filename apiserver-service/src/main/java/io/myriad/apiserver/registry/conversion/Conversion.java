package io.myriad.apiserver.registry.conversion;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.kind.strategy.Strategy;

/** Converts objects between the stored and a served version of their kind. Pure and thread-safe. */
public interface Conversion {
    /** The stored tree in the served version; may change and return its argument. */
    ObjectNode toServed(ObjectNode stored);

    /** The same for an object that was read from the store, of which there is one to each uid and resource version. */
    default ObjectNode read(ObjectNode stored) {
        return toServed(stored);
    }

    /**
     * The fields that selectors may name in the served version.
     *
     * @param stored those of the stored version
     * @return served names to stored ones
     */
    default Map<String, String> selectableFields(Set<String> stored) {
        Map<String, String> same = new HashMap<>();
        stored.forEach(field -> same.put(field, field));
        return same;
    }

    /**
     * The strategy for objects of the served version.
     *
     * @param stored the kind's, which is expected to know all versions
     */
    default Strategy strategy(Strategy stored) {
        return stored;
    }

    /** Whether converting waits for something outside this process, so that no event loop may do it. */
    default boolean blocks() {
        return false;
    }

    /** The served tree in the stored version; may change and return its argument. */
    ObjectNode toStored(ObjectNode served);
}
