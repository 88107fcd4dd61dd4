package io.myriad.apiserver.http.stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/** A chunk that is sent to its stream as a single buffer. */
final class PlainChunk implements BodyChunk {
    static final int BYTES = 256 << 10;

    private final ResponseStream stream;
    private final ByteBuf data = ByteBufAllocator.DEFAULT.directBuffer(BYTES, BYTES);

    PlainChunk(ResponseStream stream) {
        this.stream = stream;
    }

    @Override
    public int add(byte[] bytes, int offset, int length) {
        int taken = Math.min(length, data.writableBytes());
        data.writeBytes(bytes, offset, taken);
        return taken;
    }

    @Override
    public boolean isEmpty() { return !data.isReadable(); }

    @Override
    public boolean isFull() { return !data.isWritable(); }

    @Override
    public void send(Runnable sent) {
        stream.write(data, sent);
        stream.flush();
    }

    @Override
    public void drop() {
        data.release();
    }
}
