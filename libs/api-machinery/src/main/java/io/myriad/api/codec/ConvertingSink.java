package io.myriad.api.codec;

/** Converts compact JSON into another text. Several threads can share the elements of a long array. */
public interface ConvertingSink extends ByteSink {
    /**
     * Converts elements of the array that was written last, without touching this sink. What it writes belongs into
     * {@link #writeElements}.
     *
     * @param first whether they begin with the array's first element, and not with a comma
     * @param to where converted elements go
     * @return a sink that takes an element, with the comma before it, in each call
     */
    ByteSink elements(boolean first, ByteSink to);

    /** Passes on converted elements. */
    void writeElements(byte[] bytes, int offset, int length);

    /** Ends the text. */
    void finish();
}
