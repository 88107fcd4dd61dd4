package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

import io.myriad.store.api.mvcc.KeyValue;
import io.myriad.store.page.PageReader;
import io.myriad.store.page.PageTransaction;

/**
 * Removes the dictionaries that are copies of versions that the page file no longer has. The values that need them are
 * compressed again, in several transactions, and the last one deletes the dictionaries. Other transactions in between must
 * not use them. After a crash, they are ordinary dictionaries again.
 */
final class DictionaryRetirement {

    /** A step ends when it has read or decompressed this much. */
    private static final int STEP_BYTES = 16 << 20;

    private final Set<Integer> numbers = new HashSet<>();
    private byte[] next = StateEntries.firstVersion();
    private long stepBytes;

    /** Creates a retirement that has nothing to do. */
    DictionaryRetirement() {}

    /** Finds the dictionaries to retire in the newest state. */
    DictionaryRetirement(PageReader state) throws IOException {
        try (VersionReader reader = new VersionReader(state)) {
            for (int number = 1; number <= Dictionaries.LAST_NUMBER; number++) {
                ByteBuffer dictionary = state.get(StateEntries.dictionaryKey(number));
                if (dictionary != null && !contains(state, reader, StateEntries.bytes(dictionary))) {
                    numbers.add(number);
                }
            }
        }
    }

    private static boolean contains(PageReader state, VersionReader reader, byte[] keyValue) throws IOException {
        long revision = KeyValue.parseFrom(keyValue).getModRevision();
        boolean[] found = {false};
        state.visit(StateEntries.versionKey(revision, 0), StateEntries.versionKey(revision + 1, 0), (_, value) -> {
            found[0] = Arrays.equals(keyValue, reader.keyValue(revision, value));
            return !found[0];
        });
        return found[0];
    }

    /** Returns the numbers of the dictionaries; empty once they have been deleted. */
    Set<Integer> numbers() {
        return numbers;
    }

    /** Runs and commits the next step. If it fails, this retirement must be abandoned. */
    void step(PageReader state, PageTransaction transaction) throws IOException {
        stepBytes = 0;
        boolean[] complete = {true};
        try (VersionReader reader = new VersionReader(state);
                VersionWriter writer = new VersionWriter(transaction, true, numbers)) {
            state.visit(next, null, (key, value) -> {
                if (stepBytes >= STEP_BYTES) {
                    next = StateEntries.bytes(key);
                    complete[0] = false;
                } else {
                    convert(key, value, reader, writer);
                }
                return complete[0];
            });
        }
        if (complete[0]) {
            for (int number : numbers) {
                transaction.delete(StateEntries.dictionaryKey(number));
            }
            numbers.clear();
        }
        transaction.commit(state.appliedIndex(), state.appliedTerm());
    }

    private void convert(ByteBuffer key, ByteBuffer value, VersionReader reader, VersionWriter writer)
            throws IOException {
        stepBytes += value.remaining();
        if (numbers.contains(StateEntries.dictionary(value))) {
            long revision = StateEntries.modRevision(key);
            byte[] keyValue = reader.keyValue(revision, value);
            writer.put(revision, StateEntries.subRevision(key), keyValue, false);
            stepBytes += keyValue.length;
        }
    }
}
