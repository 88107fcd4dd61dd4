package io.myriad.apiserver.http.encoding;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;
import io.myriad.apiserver.http.call.HttpCall;

/**
 * Gzip compression of large responses with {@link Deflate}. Streamed ones are compressed in parallel: their blocks are
 * independent and byte-aligned, so that they can be concatenated.
 */
final class Gzip {
    /** Smaller bodies are not compressed. */
    static final int THRESHOLD_BYTES = 128 << 10;

    private static final int BLOCK_BYTES = 128 << 10;
    private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, 0};
    /** An empty final deflate block. */
    private static final byte[] LAST_BLOCK = {3, 0};

    private Gzip() {}

    /** Whether the client accepts gzip. */
    static boolean accepted(HttpCall call) {
        for (String encoding : call.header("Accept-Encoding").split(",")) {
            String[] parts = encoding.strip().split(";");
            if (parts[0].strip().equals("gzip")) {
                return parts.length < 2 || !parts[1].strip().matches("q=0(\\.0*)?");
            }
        }
        return false;
    }

    static byte[] compress(byte[] body) {
        // Data that is stored grows by five bytes in 64 KiB.
        ByteArraySink out = new ByteArraySink(body.length + body.length / 1_000 + 64);
        out.write(HEADER, 0, HEADER.length);
        Deflate deflate = new Deflate();
        for (int at = 0; at < body.length; at += BLOCK_BYTES) {
            deflate.compress(body, at, Math.min(at + BLOCK_BYTES, body.length), out);
        }
        CRC32 checksum = new CRC32();
        checksum.update(body);
        writeEnd(checksum, body.length, out);
        return out.toByteArray();
    }

    private static void writeEnd(CRC32 checksum, long length, ByteSink out) {
        byte[] end = ByteBuffer.allocate(LAST_BLOCK.length + 2 * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN)
                .put(LAST_BLOCK).putInt((int) checksum.getValue()).putInt((int) length).array();
        out.write(end, 0, end.length);
    }

    /** Compresses what is written to it into another sink. */
    static final class Sink implements ByteSink {

        private final ByteSink out;
        private final CRC32 checksum = new CRC32();
        private final ParallelEncoder<Block> ahead = new ParallelEncoder<>();
        private final Queue<Block> spare = new ArrayDeque<>();
        private Block block = new Block();
        private long length;

        Sink(ByteSink out) {
            this.out = out;
            out.write(HEADER, 0, HEADER.length);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) {
            checksum.update(bytes, offset, count);
            length += count;
            int end = offset + count;
            for (int at = offset; at < end;) {
                if (block.plain.size() == BLOCK_BYTES) {
                    compressBlock(false);
                }
                int taken = Math.min(end - at, BLOCK_BYTES - block.plain.size());
                block.plain.write(bytes, at, taken);
                at += taken;
            }
        }

        @Override
        public void write(int b) {
            write(new byte[]{(byte) b}, 0, 1);
        }

        /** Writes the remaining data and the trailer; the underlying sink stays open. */
        void finish() {
            compressBlock(true);
            while (!ahead.isEmpty()) {
                writeBlock();
            }
            writeEnd(checksum, length, out);
        }

        private void compressBlock(boolean last) {
            Block next = block;

            ahead.add(next::compress, last);
            while (ahead.isFull()) {
                writeBlock();
            }
            if (!last) {
                block = spare.isEmpty() ? new Block() : spare.remove();
            }
        }

        private void writeBlock() {
            Block done = ahead.next();
            out.write(done.packed.array(), 0, done.packed.size());

            done.plain.size(0);
            done.packed.size(0);
            spare.add(done);
        }

    }

    /** The unit of parallel compression. */
    private static final class Block {
        final ByteArraySink plain = new ByteArraySink(BLOCK_BYTES);
        final ByteArraySink packed = new ByteArraySink();
        private final Deflate deflate = new Deflate();

        Block compress() {
            deflate.compress(plain.array(), 0, plain.size(), packed);
            return this;
        }
    }
}
