package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;

/**
 * A consistent view of one state of a page file while transactions continue. Takes no lock; pages that later states do
 * not need are not reused until it is closed. Thread-safe.
 */
public final class PageReader implements AutoCloseable {

    private final Pages pages;
    private final FileState state;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** The caller must have registered this reader with {@link FileState#enter}. */
    PageReader(Pages pages, FileState state) {
        this.pages = pages;
        this.state = state;
    }

    /** Visits the key-value entries of a page file. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Visits an entry. Key and value are the buffers' remaining bytes and are valid only during the call. Returns
         * false to stop the traversal.
         */
        boolean visit(ByteBuffer key, ByteBuffer value) throws IOException;
    }

    /** Returns the index of the last Raft log entry applied to this state. */
    public long appliedIndex() {
        return state.meta().appliedIndex();
    }

    /** Returns the term of the last applied entry. */
    public long appliedTerm() {
        return state.meta().appliedTerm();
    }

    /** Returns the value of a key as a read-only buffer, or null if the key does not exist. */
    public @Nullable ByteBuffer get(byte[] key) throws IOException {
        checkOpen();
        Extent root = state.meta().root();
        return root.isNone() ? null : TreeReader.get(pages, root, key, extent -> {});
    }

    /**
     * Visits the entries from {@code from} (inclusive) to {@code to} (exclusive; null for no upper bound), in unsigned
     * key order.
     */
    public void visit(byte[] from, byte @Nullable [] to, Visitor visitor) throws IOException {
        checkOpen();
        Extent root = state.meta().root();
        if (!root.isNone()) {
            new TreeVisit(pages, from, to, visitor).visit(root);
        }
    }

    /** Receives the values of a multi-key lookup. */
    @FunctionalInterface
    public interface Values {
        /** Receives the value of the key at {@code index}; null if the key does not exist. */
        void accept(int index, @Nullable ByteBuffer value) throws IOException;
    }

    /** Looks up several keys. If they are in ascending order, each page is read once. */
    public void getAll(byte[][] keys, Values values) throws IOException {
        checkOpen();
        TreeCursor cursor = new TreeCursor(pages, state.meta().root());
        for (int index = 0; index < keys.length; index++) {
            values.accept(index, cursor.get(keys[index]));
        }
    }

    private void checkOpen() {
        if (closed.get()) {
            throw new IllegalStateException("reader is closed");
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            state.leave();
        }
    }
}
