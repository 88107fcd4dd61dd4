package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;

import org.jspecify.annotations.Nullable;

import io.myriad.store.disk.DiskRoom;

/**
 * An atomic change of a page file. Each changed page is written once, at commit. A transaction that changes more than
 * {@link #SPILL_BYTES} writes pages earlier, to free ones, so its size is not limited by memory. Not thread-safe.
 */
public final class PageTransaction implements AutoCloseable {

    /** Maximum key length in bytes, chosen so that an inner node always holds several keys. */
    public static final int MAX_KEY_BYTES = 512;

    /** Maximum value length in bytes. */
    public static final int MAX_VALUE_BYTES = 256 << 20;

    /** Approximate memory limit for edited nodes, above which they are spilled to disk. */
    static final long SPILL_BYTES = 8L << 20;

    private final PageFile file;
    private final TreeEditor editor;
    private final TreeWriter writer;
    private final long spillBytes;
    private boolean open = true;

    PageTransaction(PageFile file, TreeEditor editor, TreeWriter writer, long spillBytes) {
        this.file = file;
        this.editor = editor;
        this.writer = writer;
        this.spillBytes = spillBytes;
    }

    TreeEditor editor() {
        return editor;
    }

    /**
     * Returns the value of a key, including this transaction's changes, as a read-only buffer; null if the key does not
     * exist.
     */
    public @Nullable ByteBuffer get(byte[] key) throws IOException {
        checkOpen();
        return editor.get(key);
    }

    /** Sets a key's value. The key is kept, not copied. */
    public void put(byte[] key, byte[] value) throws IOException {
        put(key, ByteBuffer.wrap(value));
    }

    /** Sets the value of a key. The remaining bytes of the buffer are copied; the key is not. */
    public void put(byte[] key, ByteBuffer value) throws IOException {
        checkOpen();
        if (key.length > MAX_KEY_BYTES || value.remaining() > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException("a key of " + key.length + " bytes (at most " + MAX_KEY_BYTES
                    + ") with a value of " + value.remaining() + " (at most " + MAX_VALUE_BYTES + ")");
        }
        editor.put(key, value.duplicate());
        spill();
    }

    /** Deletes a key; returns whether it existed. */
    public boolean delete(byte[] key) throws IOException {
        checkOpen();
        boolean deleted = editor.delete(key);
        spill();
        return deleted;
    }

    /**
     * Deletes the keys from {@code from} (inclusive) to {@code to} (exclusive; null for no upper bound). Leaves that
     * are entirely within the range are read only if they have values in overflow runs.
     */
    public void deleteRange(byte[] from, byte @Nullable [] to) throws IOException {
        checkOpen();
        editor.deleteRange(from, to);
        spill();
    }

    /**
     * Checks for disk space whenever the rest of the transaction extends the file, for content whose size is not known in
     * advance. A write or the commit throws {@link OutOfSpaceException} if there is none.
     */
    public void growWithin(DiskRoom room) {
        file.growWithin(room);
    }

    /** Disables write throttling for the rest of the transaction. */
    public void unthrottle() {
        file.unthrottle();
    }

    private void spill() throws IOException {
        if (editor.editedBytes() > spillBytes || editor.isOvergrown()) {
            writer.write();
        }
    }

    /**
     * Commits the changes together with the applied index and term, and syncs them to disk.
     *
     * @throws IOException if the disk fails. The file accepts no more writes until it is reopened, and then has either
     *         the old or the new state
     */
    public void commit(long appliedIndex, long appliedTerm) throws IOException {
        checkOpen();
        open = false;
        file.commit(writer, appliedIndex, appliedTerm);
    }

    private void checkOpen() {
        if (!open) {
            throw new IllegalStateException("transaction has ended");
        }
    }

    /** Ends the transaction, rolling it back if it was not committed. */
    @Override
    public void close() {
        if (open) {
            open = false;
            file.rollback();
        }
    }
}
