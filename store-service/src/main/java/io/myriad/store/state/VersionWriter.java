package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import com.github.luben.zstd.ZstdCompressCtx;
import org.jspecify.annotations.Nullable;

import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.page.PageTransaction;

/**
 * Writes the entries of versions in one transaction, and compresses the large ones with the file's latest dictionary.
 *
 * <p>A dictionary is a copy of a stored pod, since pods and the workloads with their templates are most of a cluster's
 * data. No other key is copied, because a dictionary outlives its key: it stays until the file's state is replaced. A
 * pod becomes the next dictionary when many in one transaction have remained large. That number doubles with each
 * dictionary, so pods that have little in common cause only a few.
 */
final class VersionWriter implements AutoCloseable {
    static final int MAX_DICTIONARIES = 16;
    /** The first dictionary is created after this many pods have remained large. */
    static final int FIRST_MISSES = 16;
    private static final int MAX_DICTIONARY_BYTES = 64 << 10;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int LEVEL = 1;
    private static final byte[] POD_PREFIX = "/registry/pods/".getBytes(StandardCharsets.US_ASCII);

    private final PageTransaction transaction;
    private final boolean compress;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    /** Created for the first large value. */
    private @Nullable ZstdCompressCtx compressor;
    /** The number of the dictionary that the compressor uses, counted from 1; 0 for none. */
    private int dictionary;
    private int misses;

    /** The transaction must not delete dictionaries after the first version has been written. */
    VersionWriter(PageTransaction transaction, boolean compress) {
        this.compress = compress;
        this.transaction = transaction;
    }

    /** Writes a version with its value. Such an entry may be compressed, so it must not leave the page file. */
    void put(long modRevision, int subRevision, byte[] keyValue, boolean tombstone) throws IOException {
        byte[] key = StateEntries.versionKey(modRevision, subRevision);
        if (!compress || tombstone || keyValue.length < CompressedKeyValue.MIN_BYTES) {
            transaction.put(key, StateEntries.version(keyValue, tombstone, buffer));
            return;
        }
        ByteBuffer value = StateEntries.compressedVersion(keyValue, compressor(), dictionary, buffer);
        boolean large = value.remaining() >= CompressedKeyValue.MIN_BYTES;
        boolean compressed = StateEntries.isCompressed(value);
        transaction.put(key, value);
        if (large && compressed && dictionary < MAX_DICTIONARIES && keyValue.length <= MAX_DICTIONARY_BYTES
                && KeyVersion.keyStartsWith(keyValue, POD_PREFIX) && ++misses == FIRST_MISSES << dictionary) {
            misses = 0;
            transaction.put(StateEntries.dictionaryKey(++dictionary), ByteBuffer.wrap(keyValue));
            compressor().loadDict(keyValue);
        }
    }

    /** Writes a version whose value is in the value store. */
    void putReference(long modRevision, int subRevision, byte[] reference) throws IOException {
        transaction.put(StateEntries.versionKey(modRevision, subRevision), StateEntries.reference(reference, buffer));
    }

    private ZstdCompressCtx compressor() throws IOException {
        if (compressor != null) {
            return compressor;
        }
        byte[] latest = null;
        for (ByteBuffer next; (next = transaction.get(StateEntries.dictionaryKey(dictionary + 1))) != null;) {
            dictionary++;
            latest = StateEntries.bytes(next);
        }
        compressor = new ZstdCompressCtx().setLevel(LEVEL);
        return latest == null ? compressor : compressor.loadDict(latest);
    }

    @Override
    public void close() {
        if (compressor != null) {
            compressor.close();
        }
    }
}
