package io.myriad.api.codec;

import tools.jackson.databind.JsonNode;

/** Receives a stream of documents in which lists may be too large for memory. Lines are counted from 1. */
public interface DocumentVisitor {
    /** Whether a duplicate key in YAML is an error. Otherwise its last value counts. */
    default boolean refusesDuplicateKeys() {
        return true;
    }

    /** Receives an element of the top-level field "items" of the current document. */
    void item(JsonNode item, int line);

    /** Receives a document at its end. Its field {@code items}, if it is a list, is empty. */
    void document(JsonNode document, int line);
}
