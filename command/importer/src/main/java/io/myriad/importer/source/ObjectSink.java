package io.myriad.importer.source;

import tools.jackson.databind.node.ObjectNode;

/** Receives the objects of a source. */
public interface ObjectSink {
    /**
     * Takes an object, which it may modify.
     *
     * @param place where it was found: a file and line, a key, or a name
     */
    void accept(ObjectNode object, String place);
}
