package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

import com.github.luben.zstd.ZstdCompressCtx;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.mvcc.KeyValue;
import io.myriad.store.mvcc.KeyVersion;
import io.myriad.store.page.PageTransaction;

/**
 * Compresses key-values in one transaction with the dictionaries of the page file, and adds dictionaries.
 *
 * <p>A dictionary is a copy of a stored key-value. A value gets the dictionary whose key shares most path segments with its
 * own, and of those the newest. When many values in one transaction have remained large, the next one becomes a dictionary
 * if it makes one of them considerably smaller. {@link DictionaryRetirement} removes the copies of deleted versions.
 */
final class Dictionaries implements AutoCloseable {

    /** The highest number that the flags of an entry can hold. */
    static final int LAST_NUMBER = 31;
    /**
     * Lower numbers are only read. Version 0.6.0 assigns them in sequence, and after a rollback would overwrite a dictionary
     * that follows a gap.
     */
    private static final int FIRST_NUMBER = 17;
    /** Leaves numbers for the dictionaries that replace retired ones. */
    private static final int MAX_IN_USE = 10;
    /** This many values must have remained large before the first dictionary, and twice as many with every second one. */
    private static final int FIRST_MISSES = 16;
    private static final int MAX_DICTIONARY_BYTES = 64 << 10;
    /** A new dictionary must save this fraction (1/n) of another value's compressed size. */
    private static final int MIN_SAVING_DIVISOR = 4;
    private static final int LEVEL = 1;

    private final PageTransaction transaction;
    private final Set<Integer> retiring;
    /** In the order of their revisions. */
    private final List<Dictionary> usable = new ArrayList<>();
    /** By the number of their dictionary; 0 for none. */
    private final Map<Integer, ZstdCompressCtx> compressors = new HashMap<>();
    /** The last {@link #FIRST_MISSES} values that have remained large. */
    private final ArrayDeque<Miss> samples = new ArrayDeque<>();
    private int misses;

    private interface Keyed {
        byte[] key();
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Dictionary(int number, byte[] key, long modRevision, byte[] keyValue) implements Keyed {
        static Dictionary of(int number, byte[] keyValue) throws IOException {
            return new Dictionary(number, KeyVersion.keyOf(keyValue), KeyValue.parseFrom(keyValue).getModRevision(),
                    keyValue);
        }
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Miss(byte[] key, byte[] keyValue, int entryBytes) implements Keyed {}

    /** @param retiring the numbers of dictionaries that must not be used */
    Dictionaries(PageTransaction transaction, Set<Integer> retiring) throws IOException {
        this.transaction = transaction;
        this.retiring = retiring;
        for (int number = 1; number <= LAST_NUMBER; number++) {
            ByteBuffer stored = retiring.contains(number) ? null : transaction.get(StateEntries.dictionaryKey(number));
            if (stored != null) {
                usable.add(Dictionary.of(number, StateEntries.bytes(stored)));
            }
        }
        usable.sort(Comparator.comparingLong(Dictionary::modRevision));
    }

    /** Returns the entry value for a key-value; see {@link StateEntries#compressedVersion}. */
    ByteBuffer compress(byte[] keyValue, ByteBuffer buffer) throws IOException {
        byte[] key = KeyVersion.keyOf(keyValue);
        Dictionary dictionary = closest(usable, key);
        int number = dictionary == null ? 0 : dictionary.number;
        ZstdCompressCtx compressor = compressors.computeIfAbsent(number,
                _ -> dictionary == null ? compressor() : compressor().loadDict(dictionary.keyValue));
        ByteBuffer value = StateEntries.compressedVersion(keyValue, compressor, number, buffer);
        if (value.remaining() >= CompressedKeyValue.MIN_BYTES && StateEntries.isCompressed(value)
                && keyValue.length <= MAX_DICTIONARY_BYTES) {
            count(new Miss(key, keyValue, value.remaining()));
        }
        return value;
    }

    private static ZstdCompressCtx compressor() {
        return new ZstdCompressCtx().setLevel(LEVEL);
    }

    /** Returns the last of the candidates whose keys share most path segments with a key; null if there are none. */
    private static <T extends Keyed> @Nullable T closest(Collection<T> candidates, byte[] key) {
        T closest = null;
        int most = 0;
        for (T candidate : candidates) {
            int mismatch = Arrays.mismatch(candidate.key(), key);
            int segments = 0;
            for (int i = (mismatch < 0 ? key.length : mismatch) - 1; i >= 0; i--) {
                segments += key[i] == '/' ? 1 : 0;
            }
            if (segments >= most) {
                most = segments;
                closest = candidate;
            }
        }
        return closest;
    }

    private void count(Miss miss) throws IOException {
        long inUse = usable.stream().filter(dictionary -> dictionary.number >= FIRST_NUMBER).count();
        if (inUse < MAX_IN_USE && ++misses >= FIRST_MISSES << (inUse / 2)) {
            misses = 0;
            Miss sample = closest(samples, miss.key);
            if (sample != null && shrinks(sample, miss.keyValue)) {
                var _ = add(miss.keyValue);
            }
        }
        if (samples.size() == FIRST_MISSES) {
            samples.removeFirst();
        }
        samples.add(miss);
    }

    private static boolean shrinks(Miss sample, byte[] dictionary) {
        try (ZstdCompressCtx compressor = compressor().loadDict(dictionary)) {
            return StateEntries.compressedVersion(sample.keyValue, compressor, 0, ByteBuffer.allocate(0))
                    .remaining() <= sample.entryBytes - sample.entryBytes / MIN_SAVING_DIVISOR;
        }
    }

    /** Returns the number of another member's dictionary, which is added if it is new; empty if no number is free. */
    OptionalInt adopt(byte[] keyValue) throws IOException {
        for (Dictionary own : usable) {
            if (Arrays.equals(own.keyValue, keyValue)) {
                return OptionalInt.of(own.number);
            }
        }
        return add(keyValue);
    }

    private OptionalInt add(byte[] keyValue) throws IOException {
        for (int number = FIRST_NUMBER; number <= LAST_NUMBER; number++) {
            if (!retiring.contains(number) && transaction.get(StateEntries.dictionaryKey(number)) == null) {
                transaction.put(StateEntries.dictionaryKey(number), keyValue);
                usable.add(Dictionary.of(number, keyValue));
                samples.clear();
                return OptionalInt.of(number);
            }
        }
        return OptionalInt.empty();
    }

    @Override
    public void close() {
        compressors.values().forEach(ZstdCompressCtx::close);
    }
}
