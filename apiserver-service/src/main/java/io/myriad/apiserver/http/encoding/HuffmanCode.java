package io.myriad.apiserver.http.encoding;

import java.util.Arrays;
import java.util.stream.IntStream;

/** A canonical Huffman code of DEFLATE (RFC 1951, section 3.2.2). Immutable. */
final class HuffmanCode {

    private static final int MAX_LENGTH = 15;

    private final int[] lengths;
    private final int[] codes;
    private final int totalBits;

    /** @param counts the occurrences of each symbol */
    HuffmanCode(int[] counts) {
        int[] found = lengths(counts, 0);
        // Smaller differences between the counts give a shallower tree.
        for (int shift = 1; IntStream.of(found).anyMatch(length -> length > MAX_LENGTH); shift++) {
            found = lengths(counts, shift);
        }
        lengths = found;
        codes = codes(found);
        int bits = 0;
        for (int symbol = 0; symbol < counts.length; symbol++) {
            bits += counts[symbol] * found[symbol];
        }
        totalBits = bits;
    }

    /** Builds the tree from two queues: the sorted leaves, and the inner nodes, which arise in ascending order. */
    private static int[] lengths(int[] counts, int shift) {
        long[] leaves = new long[counts.length];
        int size = 0;
        for (int symbol = 0; symbol < counts.length; symbol++) {
            if (counts[symbol] > 0 || symbol < 2) { // A complete code has at least two symbols.
                leaves[size++] = ((long) Math.max(1, counts[symbol] >> shift) << Integer.SIZE) | symbol;
            }
        }
        Arrays.sort(leaves, 0, size);
        int[] weights = new int[2 * size - 1];
        int[] parents = new int[weights.length];
        for (int leaf = 0; leaf < size; leaf++) {
            weights[leaf] = (int) (leaves[leaf] >> Integer.SIZE);
        }
        for (int node = size, leaf = 0, inner = size; node < weights.length; node++) {
            for (int children = 0; children < 2; children++) {
                int child = leaf < size && (inner == node || weights[leaf] <= weights[inner]) ? leaf++ : inner++;
                parents[child] = node;
                weights[node] += weights[child];
            }
        }
        int[] depths = new int[weights.length];
        int[] lengths = new int[counts.length];
        for (int node = weights.length - 2; node >= 0; node--) {
            depths[node] = depths[parents[node]] + 1;
            if (node < size) {
                lengths[(int) leaves[node]] = depths[node];
            }
        }
        return lengths;
    }

    private static int[] codes(int[] lengths) {
        int[] ofLength = new int[MAX_LENGTH + 1];
        for (int length : lengths) {
            ofLength[length]++;
        }
        int[] next = new int[MAX_LENGTH + 1];
        for (int length = 2; length <= MAX_LENGTH; length++) {
            next[length] = (next[length - 1] + ofLength[length - 1]) << 1;
        }
        int[] codes = new int[lengths.length];
        for (int symbol = 0; symbol < lengths.length; symbol++) {
            int length = lengths[symbol];
            codes[symbol] = length == 0 ? 0 : Integer.reverse(next[length]++) >>> -length;
        }
        return codes;
    }

    int size() {
        return lengths.length;
    }

    /** Returns the bits of a symbol, the first in the lowest place. */
    int code(int symbol) {
        return codes[symbol];
    }

    /** Returns the number of a symbol's bits; 0 if it does not occur. */
    int length(int symbol) {
        return lengths[symbol];
    }

    /** Returns the number of bits of all occurrences. */
    int totalBits() {
        return totalBits;
    }
}
