package io.myriad.apiserver.storage;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.Varints;

/**
 * Finds the ranges that an object has in common with a base, and writes them in the format of {@link DeltaObject}.
 * Hashes only propose positions; every range is compared byte by byte. Takes linear time. Not thread-safe.
 */
final class DeltaEncoder {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    /** The length of the shortest range of a base, and the distance between its indexed positions. */
    private static final int BLOCK = 2 * Long.BYTES;
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final ByteArraySink out = new ByteArraySink();
    /** Offsets in the base by the hash of the block there. A slot without a block has offset 0. */
    private int[] blocks = {};
    private int shift;
    /** The base that {@link #blocks} describes. A list has the objects of one base in sequence. */
    private byte[] indexed = {};

    /**
     * Encodes an object against a base.
     *
     * @param headLength the number of bytes at the start that stay contiguous
     * @param maxBytes the limit on the rest of the result: the object's own bytes and the descriptions of the ranges
     * @return null if the limit is exceeded
     */
    byte @Nullable [] encode(byte[] object, int headLength, byte[] base, int maxBytes) {
        index(base);
        out.size(0);
        out.write(object, 0, headLength);
        int maxSize = headLength + maxBytes;
        int written = headLength;
        // Most differences replace bytes by as many others, so the next range usually keeps the last one's distance.
        int distance = headLength;
        int position = headLength;
        while (position <= object.length - BLOCK) {
            int found = position - distance;
            if (!isSameBlock(object, position, base, found)) {
                found = blocks[slot(object, position)];
                if (!isSameBlock(object, position, base, found)) {
                    position++;
                    if (out.size() + position - written > maxSize) {
                        return null;
                    }
                    continue;
                }
            }
            while (position > written && found > 0 && object[position - 1] == base[found - 1]) {
                position--;
                found--;
            }
            int mismatch = Arrays.mismatch(object, position, object.length, base, found, base.length);
            int length = mismatch < 0 ? object.length - position : mismatch;
            writeRange(object, written, position, found, length);
            distance = position - found;
            position += length;
            written = position;
        }
        if (written < object.length) {
            writeRange(object, written, object.length, 0, 0);
        }
        return out.size() > maxSize ? null : out.toByteArray();
    }

    /** Encodes an object whose base is a copy of everything after its head. */
    byte[] encodeAsBase(byte[] object, int headLength) {
        out.size(0);
        out.write(object, 0, headLength);
        writeRange(object, headLength, headLength, 0, object.length - headLength);
        return out.toByteArray();
    }

    private void writeRange(byte[] object, int ownFrom, int ownTo, int baseOffset, int baseLength) {
        Varints.write(ownTo - ownFrom, out);
        out.write(object, ownFrom, ownTo - ownFrom);
        Varints.write(baseOffset, out);
        Varints.write(baseLength, out);
    }

    @SuppressWarnings("ReferenceEquality") // a base is never modified
    private void index(byte[] base) {
        if (base == indexed) {
            return;
        }
        indexed = base;
        int slots = Integer.highestOneBit(Math.max(1, base.length / BLOCK)) * 4;
        if (blocks.length < slots) {
            blocks = new int[slots];
        }
        Arrays.fill(blocks, 0, slots, 0);
        shift = Long.SIZE - Integer.numberOfTrailingZeros(slots);
        for (int offset = 0; offset <= base.length - BLOCK; offset += BLOCK) {
            blocks[slot(base, offset)] = offset;
        }
    }

    private int slot(byte[] bytes, int offset) {
        long hash = (word(bytes, offset) * HASH_MULTIPLIER + word(bytes, offset + Long.BYTES)) * HASH_MULTIPLIER;
        return (int) (hash >>> shift);
    }

    private static boolean isSameBlock(byte[] object, int position, byte[] base, int offset) {
        return offset <= base.length - BLOCK && word(object, position) == word(base, offset)
                && word(object, position + Long.BYTES) == word(base, offset + Long.BYTES);
    }

    private static long word(byte[] bytes, int offset) {
        return (long) LONGS.get(bytes, offset);
    }
}
