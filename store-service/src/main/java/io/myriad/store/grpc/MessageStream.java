package io.myriad.store.grpc;

import java.io.IOException;
import java.io.InputStream;

import io.grpc.KnownLength;

import io.myriad.store.wire.WireMessage;

/**
 * A message as the stream that gRPC's marshallers expect. The server takes the message out of it and sends its arrays
 * directly; an in-process client reads them one after the other.
 */
public final class MessageStream extends InputStream implements KnownLength {

    private final WireMessage message;
    private int part;
    private int position;
    private int remaining;

    public MessageStream(WireMessage message) {
        this.message = message;
        this.remaining = message.size();
    }

    /** Converts the stream of any marshaller to a message. */
    static WireMessage messageOf(InputStream stream) throws IOException {
        return stream instanceof MessageStream own ? own.message : WireMessage.of(stream.readAllBytes());
    }

    @Override
    public int available() {
        return remaining;
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        if (remaining == 0) {
            return length == 0 ? 0 : -1;
        }
        byte[] source = message.part(part);
        int count = Math.min(length, source.length - position);
        System.arraycopy(source, position, target, offset, count);
        remaining -= count;
        position += count;
        if (position == source.length) {
            part++;
            position = 0;
        }
        return count;
    }
}
