package io.myriad.api.codec;

/** Limits on input that protect stack and heap. */
public final class CodecLimits {
    /** Maximum nesting depth of objects and arrays. All readers here are recursive, so this bounds the stack. */
    public static final int MAX_DEPTH = 500;
    /** Maximum number of strict decoding errors that are collected, as in upstream. */
    public static final int MAX_STRICT_PROBLEMS = 100;

    private static final int MIN_OBJECTS = 50_000;
    private static final int BYTES_PER_OBJECT = 4;

    /**
     * Returns the maximum number of nested messages for input of this size. An empty message takes two bytes on the
     * wire but a hundred times that in a tree.
     */
    static int objectBudget(int lengthBytes) {
        return MIN_OBJECTS + lengthBytes / BYTES_PER_OBJECT;
    }

    private CodecLimits() {}
}
