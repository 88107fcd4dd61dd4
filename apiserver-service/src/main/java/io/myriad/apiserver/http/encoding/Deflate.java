package io.myriad.apiserver.http.encoding;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

import io.myriad.api.codec.ByteArraySink;

/**
 * Compresses byte-aligned blocks of a DEFLATE stream (RFC 1951). The items of a list repeat each other over
 * thousands of bytes, so it follows long matches, and makes little effort to find short ones. An instance is reusable,
 * but not thread-safe.
 */
final class Deflate {

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int MAX_DISTANCE = 32 << 10;
    private static final int MIN_LENGTH = 3;
    private static final int MAX_LENGTH = 258;
    private static final int MAX_STORED_BYTES = 0xffff;
    private static final int END_OF_BLOCK = 256;
    private static final int LITERAL_AND_LENGTH_SYMBOLS = 286;
    private static final int DISTANCE_SYMBOLS = 30;
    /** The symbols of the code for code lengths. The first three are repetitions, which are not used. */
    private static final int CODE_LENGTH_SYMBOLS = 19;
    private static final int REPETITION_SYMBOLS = 3;
    private static final int MAX_HEADER_BYTES = 200;
    private static final int HASH_BITS = 14;
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;
    /** Within a match, the positions at this interval become candidates for later matches. */
    private static final int CANDIDATE_INTERVAL = 16;
    /** The search takes one byte more per step after each 2^n bytes without a match. */
    private static final int ACCELERATION_SHIFT = 6;
    /** A block is stored if matches cover less than this fraction (1/n) of it, as in base64 archives and keys. */
    private static final int MIN_MATCHED_DIVISOR = 8;

    /** The latest position of each hash of six bytes. Entries of earlier blocks only cause failed comparisons. */
    private final int[] candidates = new int[1 << HASH_BITS];
    /** Three numbers for each match: its position, length and distance. */
    private int[] matches = new int[3 << 10];
    private int matchesEnd;
    private byte[] target = new byte[0];
    private int written;
    private long pending;
    private int pendingBits;

    /**
    * Appends a range of an array to a stream. None of the blocks is marked as the last.
    *
    * @param from the bytes before it must be the preceding ones of the stream
    */
    void compress(byte[] in, int from, int to, ByteArraySink out) {
        if (findMatches(in, from, to) <= (to - from) / MIN_MATCHED_DIVISOR) {
            for (int at = from; at < to; at += MAX_STORED_BYTES) {
                out.write(0);
                writeStored(in, at, Math.min(MAX_STORED_BYTES, to - at), out);
            }
        } else {
            writeCompressed(in, from, to, out);
            writeStored(in, 0, 0, out);
        }
    }

    /** Writes a stored block after its three bits of header and their padding. */
    private static void writeStored(byte[] in, int from, int count, ByteArraySink out) {
        out.write(count);
        out.write(count >> Byte.SIZE);
        out.write(~count);
        out.write(~count >> Byte.SIZE);
        out.write(in, from, count);
    }

    /** Returns the number of bytes that the matches cover. */
    private int findMatches(byte[] in, int from, int to) {
        matchesEnd = 0;
        int covered = 0;
        int literals = from;
        int distance = 1;
        for (int at = from + 1; at + Long.BYTES <= to;) {
            int found = at - swapCandidate(in, at);
            // After a field with another value of the same length, the previous match continues.
            if (!repeats(in, at, distance)) {
                if (found <= 0 || found > MAX_DISTANCE || !repeats(in, at, found)) {
                    at += 1 + ((at - literals) >> ACCELERATION_SHIFT);
                    continue;
                }
                distance = found;
            }
            int start = at;
            while (start > literals && start > distance && in[start - 1] == in[start - 1 - distance]) {
                start--;
            }
            int same = Arrays.mismatch(in, at, to, in, at - distance, to - distance);
            literals = same < 0 ? to : at + same;
            for (at += CANDIDATE_INTERVAL; at + Long.BYTES <= literals; at += CANDIDATE_INTERVAL) {
                swapCandidate(in, at);
            }
            addMatch(start, literals, distance);
            covered += literals - start;
            at = literals;
        }
        return covered;
    }

    private static boolean repeats(byte[] in, int at, int distance) {
        return (int) INTS.get(in, at) == (int) INTS.get(in, at - distance);
    }

    private int swapCandidate(byte[] in, int at) {
        int slot = (int) ((((long) LONGS.get(in, at) << Short.SIZE) * HASH_MULTIPLIER) >>> -HASH_BITS);
        int previous = candidates[slot];
        candidates[slot] = at;
        return previous;
    }

    private void addMatch(int start, int end, int distance) {
        for (int at = start; at < end;) {
            int length = end - at <= MAX_LENGTH ? end - at : Math.min(MAX_LENGTH, end - at - MIN_LENGTH);
            if (matchesEnd == matches.length) {
                matches = Arrays.copyOf(matches, 2 * matchesEnd);
            }
            matches[matchesEnd++] = at;
            matches[matchesEnd++] = length;
            matches[matchesEnd++] = distance;
            at += length;
        }
    }

    /** Writes a block with dynamic codes, and the header of an empty stored block, which aligns the stream. */
    private void writeCompressed(byte[] in, int from, int to, ByteArraySink out) {
        int[] symbolCounts = new int[LITERAL_AND_LENGTH_SYMBOLS];
        int[] distanceCounts = new int[DISTANCE_SYMBOLS];
        count(in, from, to, symbolCounts, distanceCounts);
        HuffmanCode symbols = new HuffmanCode(symbolCounts);
        HuffmanCode distances = new HuffmanCode(distanceCounts);
        // The extra bits of a match are at most 18.
        out.reserve(MAX_HEADER_BYTES + (symbols.totalBits() + distances.totalBits()) / Byte.SIZE + matchesEnd);
        target = out.array();
        written = out.size();
        writeHeader(symbols, distances);
        int at = from;
        for (int i = 0; i < matchesEnd; i += 3) {
            writeLiterals(in, at, matches[i], symbols);
            writeMatch(matches[i + 1], matches[i + 2], symbols, distances);
            at = matches[i] + matches[i + 1];
        }
        writeLiterals(in, at, to, symbols);
        write(symbols.code(END_OF_BLOCK), symbols.length(END_OF_BLOCK));
        write(0, 3);
        write(0, -pendingBits & 7);
        out.size(written);
    }

    private void count(byte[] in, int from, int to, int[] symbols, int[] distances) {
        int at = from;
        for (int i = 0; i < matchesEnd; i += 3) {
            countLiterals(in, at, matches[i], symbols);
            symbols[lengthSymbol(matches[i + 1])]++;
            distances[distanceSymbol(matches[i + 2])]++;
            at = matches[i] + matches[i + 1];
        }
        countLiterals(in, at, to, symbols);
        symbols[END_OF_BLOCK]++;
    }

    private static void countLiterals(byte[] in, int from, int to, int[] symbols) {
        for (int at = from; at < to; at++) {
            symbols[in[at] & 0xff]++;
        }
    }

    /** Writes the lengths of both codes with four bits each. */
    private void writeHeader(HuffmanCode symbols, HuffmanCode distances) {
        write(0b100, 3);
        write(LITERAL_AND_LENGTH_SYMBOLS - (END_OF_BLOCK + 1), 5);
        write(DISTANCE_SYMBOLS - 1, 5);
        write(CODE_LENGTH_SYMBOLS - 4, 4);
        for (int symbol = 0; symbol < CODE_LENGTH_SYMBOLS; symbol++) {
            write(symbol < REPETITION_SYMBOLS ? 0 : 4, 3);
        }
        for (HuffmanCode code : List.of(symbols, distances)) {
            for (int symbol = 0; symbol < code.size(); symbol++) {
                write(Integer.reverse(code.length(symbol)) >>> (Integer.SIZE - 4), 4);
            }
        }
    }

    private void writeLiterals(byte[] in, int from, int to, HuffmanCode symbols) {
        for (int at = from; at < to; at++) {
            write(symbols.code(in[at] & 0xff), symbols.length(in[at] & 0xff));
        }
    }

    private void writeMatch(int length, int distance, HuffmanCode symbols, HuffmanCode distances) {
        int symbol = lengthSymbol(length);
        write(symbols.code(symbol), symbols.length(symbol));
        writeLowBits(length - MIN_LENGTH, length == MAX_LENGTH ? 0 : extraBits(length - MIN_LENGTH, 3));
        symbol = distanceSymbol(distance);
        write(distances.code(symbol), distances.length(symbol));
        writeLowBits(distance - 1, extraBits(distance - 1, 2));
    }

    /** Returns the number of a value's bits that follow the leading ones, which its symbol encodes. */
    private static int extraBits(int value, int leadingBits) {
        return Math.max(0, Integer.SIZE - Integer.numberOfLeadingZeros(value) - leadingBits);
    }

    private static int lengthSymbol(int length) {
        int extra = extraBits(length - MIN_LENGTH, 3);
        return length == MAX_LENGTH
                ? LITERAL_AND_LENGTH_SYMBOLS - 1
                : END_OF_BLOCK + 1 + 4 * extra + ((length - MIN_LENGTH) >> extra);
    }

    private static int distanceSymbol(int distance) {
        int extra = extraBits(distance - 1, 2);
        return 2 * extra + ((distance - 1) >> extra);
    }

    private void writeLowBits(int value, int count) {
        write(value & ((1 << count) - 1), count);
    }

    private void write(int bits, int count) {
        pending |= (long) bits << pendingBits;
        pendingBits += count;
        LONGS.set(target, written, pending);
        written += pendingBits >> 3;
        pending >>>= pendingBits & ~7;
        pendingBits &= 7;
    }
}
