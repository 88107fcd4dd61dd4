package io.myriad.apiserver.http.encoding;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;
import io.myriad.apiserver.http.call.HttpCall;

/**
 * Gzip compression of large responses at the fastest level. Long responses are compressed in parallel: their blocks are
 * independent and byte-aligned, so that they can be concatenated.
 */
final class Gzip {
    /** Smaller bodies are not compressed. */
    static final int THRESHOLD_BYTES = 128 << 10;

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
        ByteArraySink out = new ByteArraySink(body.length / 4);
        Sink sink = new Sink(out);
        sink.write(body, 0, body.length);
        sink.finish();
        return out.toByteArray();
    }

    /** Compresses what is written to it into another sink. */
    static final class Sink implements ByteSink {
        private static final int BLOCK_BYTES = 128 << 10;
        /**
         * The number of blocks stored uncompressed after one that barely compressed, such as base64 archives or keys.
         * Compressing such data takes ten times as long as the rest of the response.
         */
        private static final int STORED_BLOCKS = 32;
        private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, 0};
        /** An empty final deflate block. */
        private static final byte[] END = {3, 0};

        private final ByteSink out;
        private final CRC32 checksum = new CRC32();
        private final ParallelEncoder<Block> ahead = new ParallelEncoder<>();
        private final Queue<Block> spare = new ArrayDeque<>();
        private Block block = new Block();
        private long length;
        private int blocksToStore;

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
            out.write(END, 0, END.length);
            writeInt((int) checksum.getValue());
            writeInt((int) length);
        }

        private void compressBlock(boolean last) {
            Block next = block;
            next.stored = blocksToStore > 0;
            if (next.stored) {
                blocksToStore--;
            }
            ahead.add(next::compress, last);
            while (ahead.isFull()) {
                writeBlock();
            }
            block = spare.isEmpty() ? new Block() : spare.remove();
        }

        private void writeBlock() {
            Block done = ahead.next();
            out.write(done.packed.array(), 0, done.packed.size());
            if (!done.stored && done.packed.size() > done.plain.size() / 2) {
                blocksToStore = STORED_BLOCKS;
            }
            done.plain.size(0);
            done.packed.size(0);
            spare.add(done);
        }

        private void writeInt(int value) {
            for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
                out.write(value >> shift);
            }
        }
    }

    /** The unit of parallel compression. */
    private static final class Block {
        private static final int STORED_BYTES_MAX = 0xffff;

        final ByteArraySink plain = new ByteArraySink();
        final ByteArraySink packed = new ByteArraySink();
        boolean stored;

        Block compress() {
            if (stored) {
                store();
            } else {
                deflate();
            }
            return this;
        }

        private void store() {
            for (int at = 0; at < plain.size(); at += STORED_BYTES_MAX) {
                int count = Math.min(STORED_BYTES_MAX, plain.size() - at);
                packed.write(0);
                packed.write(count);
                packed.write(count >> Byte.SIZE);
                packed.write(~count);
                packed.write(~count >> Byte.SIZE);
                packed.write(plain.array(), at, count);
            }
        }

        private void deflate() {
            Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
            try {
                deflater.setInput(plain.array(), 0, plain.size());
                int room;
                int written;
                do {
                    packed.reserve(Math.max(1024, plain.size() / 8));
                    room = packed.array().length - packed.size();
                    written = deflater.deflate(packed.array(), packed.size(), room, Deflater.SYNC_FLUSH);
                    packed.size(packed.size() + written);
                } while (written == room);
            } finally {
                deflater.end();
            }
        }
    }
}
