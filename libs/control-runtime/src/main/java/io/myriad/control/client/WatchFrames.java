package io.myriad.control.client;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Splits a stream of chunks into frames: lines for JSON, or a four-byte length prefix for protobuf. A frame within one
 * chunk is delivered without copying; only frames that span chunks are buffered. Not thread-safe.
 */
abstract sealed class WatchFrames {
    /** Maximum frame size. Objects are at most 3 MiB, and JSON escaping can expand one byte to six. */
    static final int FRAME_BYTES_MAX = 32 << 20;
    /** A buffer larger than this is not reused for the next frame. */
    private static final int KEPT_BYTES_MAX = 1 << 20;

    /** Receives a frame. The bytes are valid only during the call. */
    interface Receiver {
        void frame(byte[] bytes, int offset, int length);
    }

    final Receiver receiver;
    byte[] partial = new byte[0];
    int partialLength;

    private WatchFrames(Receiver receiver) {
        this.receiver = receiver;
    }

    static WatchFrames lines(Receiver receiver) {
        return new Lines(receiver);
    }

    static WatchFrames lengths(Receiver receiver) {
        return new Lengths(receiver);
    }

    /** Consumes the next chunk. Returns an error message if the stream is invalid, otherwise null. */
    abstract @Nullable String accept(byte[] chunk, int offset, int length);

    void gather(byte[] chunk, int offset, int length) {
        if (partialLength + length > partial.length) {
            partial = Arrays.copyOf(partial, Math.max(partialLength + length, partial.length * 2));
        }
        System.arraycopy(chunk, offset, partial, partialLength, length);
        partialLength += length;
    }

    void empty() {
        partialLength = 0;
        if (partial.length > KEPT_BYTES_MAX) {
            partial = new byte[0];
        }
    }

    static @Nullable String tooLong() {
        return "watch event over " + FRAME_BYTES_MAX + " bytes";
    }

    private static final class Lines extends WatchFrames {
        Lines(Receiver receiver) {
            super(receiver);
        }

        @Override
        @Nullable
        String accept(byte[] chunk, int offset, int length) {
            int end = offset + length;
            int start = offset;
            for (int i = offset; i < end; i++) {
                if (chunk[i] == '\n') {
                    if (partialLength > 0) {
                        gather(chunk, start, i - start);
                        receiver.frame(partial, 0, partialLength);
                        empty();
                    } else if (i > start) {
                        receiver.frame(chunk, start, i - start);
                    }
                    start = i + 1;
                }
            }
            if (partialLength + (end - start) > FRAME_BYTES_MAX) {
                return tooLong();
            }
            gather(chunk, start, end - start);
            return null;
        }
    }

    private static final class Lengths extends WatchFrames {
        private static final int HEAD = 4;

        Lengths(Receiver receiver) {
            super(receiver);
        }

        @Override
        @Nullable
        String accept(byte[] chunk, int offset, int length) {
            int at = offset;
            int end = offset + length;
            while (at < end) {
                if (partialLength == 0 && end - at >= HEAD) {
                    int size = size(chunk, at);
                    if (size < 0 || size > FRAME_BYTES_MAX) {
                        return tooLong();
                    }
                    if (end - at - HEAD >= size) {
                        receiver.frame(chunk, at + HEAD, size);
                        at += HEAD + size;
                        continue;
                    }
                }
                int wanted = partialLength < HEAD ? HEAD : HEAD + size(partial, 0);
                if (wanted < HEAD || wanted > FRAME_BYTES_MAX) {
                    return tooLong();
                }
                int taken = Math.min(wanted - partialLength, end - at);
                gather(chunk, at, taken);
                at += taken;
                if (partialLength > HEAD && partialLength == HEAD + size(partial, 0)) {
                    receiver.frame(partial, HEAD, partialLength - HEAD);
                    empty();
                }
            }
            return null;
        }

        private static int size(byte[] bytes, int at) {
            return bytes[at] << 24 | (bytes[at + 1] & 0xff) << 16 | (bytes[at + 2] & 0xff) << 8 | bytes[at + 3] & 0xff;
        }
    }
}
