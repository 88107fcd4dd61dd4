package io.myriad.store.grpc;

import io.netty.buffer.ByteBuf;

import io.myriad.store.wire.WireMessage;

/** Reads a length-prefixed gRPC message piece by piece. Messages are not compressed. */
final class MessageCursor {

    private static final int PREFIX_BYTES = 5;

    private final WireMessage message;
    private byte[] part;
    private int position;
    private int nextPart;
    private int remaining;

    MessageCursor(WireMessage message) {
        int size = message.size();
        this.message = message;
        this.part = new byte[]{0, (byte) (size >>> 24), (byte) (size >>> 16), (byte) (size >>> 8), (byte) size};
        this.remaining = Math.addExact(PREFIX_BYTES, size);
    }

    /** Returns the number of unread bytes. */
    int remaining() {
        return remaining;
    }

    /** Copies the next {@code length} bytes, which must not exceed {@link #remaining}. */
    void copyTo(ByteBuf target, int length) {
        remaining -= length;
        for (int left = length; left > 0;) {
            if (position == part.length) {
                part = message.part(nextPart++);
                position = 0;
            }
            int count = Math.min(left, part.length - position);
            target.writeBytes(part, position, count);
            position += count;
            left -= count;
        }
    }
}
