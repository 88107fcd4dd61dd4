package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.util.Native;

import io.myriad.store.mvcc.KeyVersion;

/**
 * The compressed form of an {@code mvccpb.KeyValue}: the length of its reference form (4 bytes), the reference form,
 * and a Zstandard frame with the whole key-value. The reference form is all that the index needs, so a starting member
 * decompresses nothing.
 */
final class CompressedKeyValue {
    /** Shorter key-values stay uncompressed, since they share their pages with others. */
    static final int MIN_BYTES = 2_000;
    /** Compression must save at least this fraction of a key-value to be worth the cost of each read. */
    private static final int MIN_SAVING_DIVISOR = 8;

    private CompressedKeyValue() {}

    /** Loads the native library, so that a member that lacks it fails at startup instead of at a checkpoint. */
    static void requireLibrary() throws IOException {
        try {
            Native.load();
        } catch (LinkageError e) {
            String cause = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            String directory = System.getProperty("ZstdTempFolder", System.getProperty("java.io.tmpdir"));
            throw new IOException("cannot load the Zstandard library (" + cause + "): " + directory
                    + " must be writable, have 1 MiB free and allow execution; -DZstdTempFolder selects another directory",
                    e);
        }
    }

    /** Returns the space that {@link #write} needs for a key-value of the given length. */
    static int maxBytes(int keyValueBytes) {
        return Integer.BYTES + keyValueBytes + Math.toIntExact(Zstd.compressBound(keyValueBytes));
    }

    /**
     * Appends the compressed form to a heap buffer that has {@link #maxBytes} remaining.
     *
     * @return false if the key-value is better stored as it is; the buffer's content is then undefined
     */
    static boolean write(byte[] keyValue, ZstdCompressCtx compressor, ByteBuffer target) {
        byte[] reference = KeyVersion.reference(keyValue);
        if (reference.length == keyValue.length) {
            return false;
        }
        int start = target.position();
        target.putInt(reference.length).put(reference);
        int frameBytes = compressor.compressByteArray(target.array(), target.arrayOffset() + target.position(),
                target.remaining(), keyValue, 0, keyValue.length);
        target.position(target.position() + frameBytes);
        return target.position() - start <= keyValue.length - keyValue.length / MIN_SAVING_DIVISOR;
    }

    /** Consumes and returns the {@linkplain KeyVersion#reference reference form}. */
    static byte[] reference(ByteBuffer compressed) {
        byte[] reference = new byte[compressed.getInt()];
        compressed.get(reference);
        return reference;
    }

    /** Consumes the compressed form and returns the key-value. */
    static byte[] read(ByteBuffer compressed, ZstdDecompressCtx decompressor) throws IOException {
        byte[] keyValue = new byte[KeyVersion.sizeOf(reference(compressed))];
        byte[] frame = StateEntries.bytes(compressed);
        try {
            int length = decompressor.decompressByteArray(keyValue, 0, keyValue.length, frame, 0, frame.length);
            if (length != keyValue.length) {
                throw new IOException("a compressed value has " + length + " bytes instead of " + keyValue.length);
            }
        } catch (ZstdException e) {
            throw new IOException("a compressed value is corrupt: " + e.getMessage(), e);
        }
        return keyValue;
    }
}
