package io.myriad.api.codec.output;

import io.myriad.api.codec.WireReader;

/**
 * Reads protobuf messages in the canonical encoding that upstream's encoders write. Any other input throws a
 * preallocated {@link NonCanonicalException}, and the caller falls back to the general reader. Not thread-safe.
 */
abstract class CanonicalWireReader {
    /** Signals a non-canonical encoding. A single instance without a stack trace is reused. */
    static final class NonCanonicalException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        static final NonCanonicalException INSTANCE = new NonCanonicalException();

        private NonCanonicalException() {
            super("irregular message", null, false, false);
        }
    }

    final byte[] in;
    int at;

    CanonicalWireReader(byte[] in) {
        this.in = in;
    }

    final double fixed64(int to) {
        if (to - at < 8) {
            throw NonCanonicalException.INSTANCE;
        }
        long bits = 0;
        for (int i = 7; i >= 0; i--) {
            bits = bits << 8 | in[at + i] & 0xff;
        }
        at += 8;
        return Double.longBitsToDouble(bits);
    }

    static void require(int found, int expected) {
        if (found != expected) {
            throw NonCanonicalException.INSTANCE;
        }
    }

    final int length(int to) {
        int length = varint32(to);
        if (length > to - at) {
            throw NonCanonicalException.INSTANCE;
        }
        return length;
    }

    final int varint32(int to) {
        if (at < to) {
            byte b = in[at];
            if (b >= 0) {
                at++;
                return b;
            }
        }
        long value = varint64(to);
        if (value != (value & Integer.MAX_VALUE)) {
            throw NonCanonicalException.INSTANCE;
        }
        return (int) value;
    }

    final long varint64(int to) {
        long result = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            if (at >= to) {
                throw NonCanonicalException.INSTANCE;
            }
            byte b = in[at++];
            result |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                return result;
            }
        }
        throw NonCanonicalException.INSTANCE;
    }

    final void skip(int tag, int to) {
        if (tag >>> 3 == 0) {
            throw NonCanonicalException.INSTANCE;
        }
        switch (tag & 7) {
            case WireReader.VARINT -> varint64(to);
            case WireReader.FIXED64 -> fixed64(to);
            case WireReader.LENGTH_DELIMITED -> {
                int length = length(to);
                at += length;
            }
            case WireReader.FIXED32 -> {
                if (to - at < 4) {
                    throw NonCanonicalException.INSTANCE;
                }
                at += 4;
            }
            default -> throw NonCanonicalException.INSTANCE;
        }
    }
}
