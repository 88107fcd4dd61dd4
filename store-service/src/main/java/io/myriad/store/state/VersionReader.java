package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

import com.github.luben.zstd.ZstdDecompressCtx;
import org.jspecify.annotations.Nullable;

import io.myriad.store.page.PageReader;

/** Decodes the entries of versions in one state of the page file, with the dictionaries of that state. */
final class VersionReader implements AutoCloseable {
    /** Reads the dictionary with a number; null if there is none. */
    interface DictionarySource {

        @Nullable
        ByteBuffer get(int number) throws IOException;
    }

    private final DictionarySource dictionaries;
    /** By the number of their dictionary, which is at most {@link Dictionaries#LAST_NUMBER}. */
    private final Map<Integer, ZstdDecompressCtx> decompressors = new HashMap<>();

    VersionReader(PageReader state) {
        this(number -> state.get(StateEntries.dictionaryKey(number)));
    }

    VersionReader(DictionarySource dictionaries) {
        this.dictionaries = dictionaries;
    }

    /** Extracts the key-value, or its reference form, from the entry value of a version. */
    byte[] keyValue(long modRevision, ByteBuffer value) throws IOException {
        if (!StateEntries.isCompressed(value)) {
            return StateEntries.bytes(StateEntries.content(value));
        }
        try {
            return CompressedKeyValue.read(StateEntries.content(value), decompressor(StateEntries.dictionary(value)));
        } catch (IOException e) {
            throw new IOException("cannot decompress the value of revision " + modRevision + " (" + e.getMessage()
                    + "): remove this member's data directory and add the member again, or restore a snapshot", e);
        }
    }

    private ZstdDecompressCtx decompressor(int dictionary) throws IOException {
        ZstdDecompressCtx decompressor = decompressors.get(dictionary);
        if (decompressor == null) {
            decompressor = dictionary == 0 ? new ZstdDecompressCtx() : withDictionary(dictionary);
            decompressors.put(dictionary, decompressor);
        }
        return decompressor;
    }

    private ZstdDecompressCtx withDictionary(int number) throws IOException {
        ByteBuffer dictionary = dictionaries.get(number);
        if (dictionary == null) {
            throw new IOException("compression dictionary " + number + " is missing");
        }
        return new ZstdDecompressCtx().loadDict(StateEntries.bytes(dictionary));
    }

    @Override
    public void close() {
        decompressors.values().forEach(ZstdDecompressCtx::close);
    }
}
