package io.myriad.api.tree;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

import tools.jackson.databind.JsonNode;

/** Checks the nesting depth of a tree, if possible without decoding its lazy objects. */
public final class Nesting {
    /** An upper bound of the nesting depth of the types stored as protobuf, which have no recursive fields. */
    private static final int MAX_TYPE_DEPTH = 64;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long LOW_BITS = 0x7f * EACH_BYTE;
    /** The only bit in which square brackets differ from braces. */
    private static final long BRACE_BIT = 0x20 * EACH_BYTE;

    private Nesting() {}

    /** Whether an object or array, which counts as one level, has more levels than these. */
    public static boolean isDeeperThan(JsonNode container, int levels) {
        Encoded encoded = JsonNodes.encoded(container);
        if (encoded != null && (MAX_TYPE_DEPTH + encoded.length() < levels
                || MAX_TYPE_DEPTH + embeddedDepthBound(encoded) < levels)) {
            return false;
        }
        for (JsonNode element : container) {
            if (element.isContainer() && (levels == 1 || isDeeperThan(element, levels - 1))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns an upper bound of the depth of embedded JSON, by counting the brackets that are not closed at once.
     * Most of those in managed fields are.
     */
    private static int embeddedDepthBound(Encoded encoded) {
        byte[] data = encoded.data();
        int end = encoded.offset() + encoded.length();
        int depth = 1;
        int at = encoded.offset();
        for (; at + Long.BYTES < end; at += Long.BYTES) {
            depth += Long.bitCount(brackets(data, at, '{') & ~brackets(data, at + 1, '}'));
        }
        return depth + end - at;
    }

    /** Returns a bit for each of eight bytes that is this brace or the corresponding square bracket. */
    private static long brackets(byte[] data, int offset, char brace) {
        long difference = ((long) LONGS.get(data, offset) | BRACE_BIT) ^ (brace * EACH_BYTE);
        return ~(((difference & LOW_BITS) + LOW_BITS) | difference | LOW_BITS);
    }
}
