package io.myriad.hollow.server;

import java.io.IOException;
import java.io.InputStream;

import org.jspecify.annotations.Nullable;

/** An input stream over a sequence of chunks. A read returns the available bytes, and blocks only if there are none. */
abstract class ChunkedInputStream extends InputStream {
    private byte[] piece = new byte[0];
    private int at;
    private boolean ended;

    /** Blocks for the next chunk. Returns null at the end of the input. */
    abstract byte @Nullable [] next() throws IOException;

    private boolean isAtEnd() throws IOException {
        while (!ended && at == piece.length) {
            byte[] next = next();
            ended = next == null;
            piece = next == null ? piece : next;
            at = ended ? at : 0;
        }
        return ended;
    }

    @Override
    public int read() throws IOException {
        return isAtEnd() ? -1 : piece[at++] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (isAtEnd()) {
            return -1;
        }
        int taken = Math.min(length, piece.length - at);
        System.arraycopy(piece, at, into, offset, taken);
        at += taken;
        return taken;
    }
}
