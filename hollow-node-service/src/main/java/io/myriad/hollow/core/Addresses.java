package io.myriad.hollow.core;

/**
 * The addresses of the simulated network. Nodes get one each from 10.64.0.0/10, pods from a range of their node within
 * 10.128.0.0/9 and, when that is full, 240.0.0.0/5, so that no two are ever equal. Nothing listens there.
 */
final class Addresses {
    private static final int NODES = 10 << 24 | 64 << 16;
    private static final int PODS = 10 << 24 | 128 << 16;
    private static final int POD_BITS = 23;
    private static final int FURTHER_PODS = 240 << 24;
    private static final int FURTHER_POD_BITS = 27;

    private Addresses() {}

    /** A node's own address. */
    static String ofNode(int index) {
        return text(NODES + index + 1);
    }

    /** The length of the prefix of a node's range for so many pods; half of the range stays free, as in real clusters. */
    static int prefixLength(int pods) {
        int bits = 8;
        while ((1 << bits) < 2 * pods) {
            bits++;
        }
        return 32 - bits;
    }

    /** How many nodes have room in the network when each takes so many pods. */
    static int nodesMax(int pods) {
        return first(pods) + (1 << (FURTHER_POD_BITS - (32 - prefixLength(pods))));
    }

    /** How many nodes have their ranges in the first network. */
    private static int first(int pods) {
        return 1 << (POD_BITS - (32 - prefixLength(pods)));
    }

    /** The range of a node's pods, such as {@code 10.128.3.0/24}. */
    static String podRange(int index, int pods) {
        int length = prefixLength(pods);
        int first = first(pods);
        int start = index < first
                ? PODS + (index << (32 - length))
                : FURTHER_PODS + (index - first << (32 - length));
        return text(start) + "/" + length;
    }

    static String text(int address) {
        return (address >>> 24) + "." + (address >>> 16 & 255) + "." + (address >>> 8 & 255) + "." + (address & 255);
    }

    static int parse(String text) {
        int address = 0;
        for (int start = 0; start < text.length();) {
            int dot = text.indexOf('.', start);
            int end = dot < 0 ? text.length() : dot;
            address = address << 8 | Integer.parseInt(text, start, end, 10);
            start = end + 1;
        }
        return address;
    }
}
