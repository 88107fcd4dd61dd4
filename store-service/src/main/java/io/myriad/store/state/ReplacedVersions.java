package io.myriad.store.state;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.store.page.PageReader;
import io.myriad.store.page.PageTransaction;

/**
 * Follows the versions of a state while a transaction replaces it, and deletes those that the new state lacks. Versions that
 * both states have stay in their pages, so the transaction needs disk space only for the difference.
 */
final class ReplacedVersions implements AutoCloseable {

    /** Entries are read ahead until they have this size. */
    private static final int AHEAD_BYTES = 256 << 10;

    private final PageReader before;
    private final PageTransaction transaction;
    private final VersionReader reader;
    private final ArrayDeque<Map.Entry<byte[], byte[]>> ahead = new ArrayDeque<>();
    /** The first key that has not been read ahead; null if there is none. */
    private byte @Nullable [] unread = StateEntries.firstVersion();

    ReplacedVersions(PageReader before, PageTransaction transaction) {
        this.before = before;
        this.transaction = transaction;
        this.reader = new VersionReader(before);
    }

    /**
     * Deletes the old versions between the previous key and this one.
     *
     * @param content the key-value of the new version, or its reference form
     * @return whether the old state has the same version, which then need not be written
     */
    boolean advanceTo(byte[] key, byte[] content) throws IOException {
        return reaches(key) && Arrays.equals(content, reader
                .keyValue(StateEntries.modRevision(ByteBuffer.wrap(key)),
                        ByteBuffer.wrap(ahead.removeFirst().getValue())));
    }

    /** Deletes the old versions before a key, and returns whether the old state has that key. */
    boolean reaches(byte[] key) throws IOException {
        while (hasNext() && Arrays.compareUnsigned(ahead.getFirst().getKey(), key) < 0) {
            transaction.delete(ahead.removeFirst().getKey());
        }
        return hasNext() && Arrays.equals(ahead.getFirst().getKey(), key);
    }

    /** Deletes the old versions after the last key. */
    void deleteRest() throws IOException {
        if (hasNext()) {
            transaction.deleteRange(ahead.getFirst().getKey(), null);
        }
    }

    private boolean hasNext() throws IOException {
        byte[] from = unread;
        if (ahead.isEmpty() && from != null) {
            unread = null;
            int[] bytes = {0};
            before.visit(from, null, (key, value) -> {
                if (bytes[0] >= AHEAD_BYTES) {
                    unread = StateEntries.bytes(key);
                    return false;
                }
                bytes[0] += value.remaining();
                return ahead.add(Map.entry(StateEntries.bytes(key), StateEntries.bytes(value)));
            });
        }
        return !ahead.isEmpty();
    }

    @Override
    public void close() {
        reader.close();
    }
}
