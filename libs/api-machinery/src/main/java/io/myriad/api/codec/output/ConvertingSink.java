package io.myriad.api.codec.output;

import io.myriad.api.codec.ByteSink;

/** Converts compact JSON to another text format. The elements of a long array can be converted in parallel. */
public interface ConvertingSink extends ByteSink {
    /**
     * Returns an independent sink that converts elements of the array opened last. Its output must be passed to
     * {@link #writeElements}.
     *
     * @param first whether its input starts with the array's first element, and not with a comma
     * @param to receives the converted elements
     * @return a sink that expects one element, with its leading comma, per call
     */
    ByteSink elements(boolean first, ByteSink to);

    /** Writes elements that were already converted. */
    void writeElements(byte[] bytes, int offset, int length);

    /** Writes any remaining output. */
    void finish();
}
