package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Edits a tree within one transaction. Nodes that it touches become {@link TreeNode}s in memory and release their
 * pages; {@link TreeWriter} assigns new ones. Untouched nodes stay where they are. Long values are written
 * immediately, so a transaction holds only nodes in memory. Not thread-safe.
 */
final class TreeEditor {

    /** Maximum size of an entry in a leaf, so that at least two fit; longer values are stored in a run. */
    static final int MAX_INLINE_ENTRY_BYTES = TreeWriter.CAPACITY / 2;

    /** An insertion may move this many entries of a leaf, which grows until it is written and thereby split. */
    private static final int MAX_MOVED_ENTRIES = 4096;

    private final Pages pages;
    private final PageSpace space;
    private Content root;
    /** Number of nodes loaded or created, and bytes added to leaves, since the tree was last written. */
    private int nodes;
    private long putBytes;
    private boolean overgrown;

    TreeEditor(Pages pages, PageSpace space, Extent root) {
        this.pages = pages;
        this.space = space;
        this.root = root;
    }

    Content root() {
        return root;
    }

    void root(Content written) {
        root = written;
        nodes = 0;
        putBytes = 0;
        overgrown = false;
    }

    /** Whether a leaf has become so long that insertions into it are slow. */
    boolean isOvergrown() {
        return overgrown;
    }

    /** Returns the approximate number of dirty nodes. */
    int nodes() {
        return nodes;
    }

    /** Returns the approximate memory used by the edited nodes. */
    long editedBytes() {
        return (long) nodes * Pages.PAGE_BYTES + putBytes;
    }

    private TreeNode editRoot() throws IOException {
        if (root instanceof TreeNode node) {
            return node;
        }
        Extent extent = (Extent) root;
        TreeNode node;
        if (extent.isNone()) {
            node = new TreeNode(0);
            nodes++;
        } else {
            node = load(extent);
        }
        root = node;
        return node;
    }

    /** Returns the child node of an entry, loading it for editing if necessary. */
    TreeNode child(TreeNode node, int index) throws IOException {
        if (node.value(index) instanceof TreeNode child) {
            return child;
        }
        TreeNode child = load((Extent) node.value(index));
        node.set(index, child);
        return child;
    }

    private TreeNode load(Extent extent) throws IOException {
        TreeNode node = new TreeNode(read(extent));
        deallocate(extent);
        nodes++;
        return node;
    }

    private NodePage read(Extent extent) throws IOException {
        flushIfFresh(extent);
        return NodePage.read(pages, extent);
    }

    private void flushIfFresh(Extent extent) throws IOException {
        if (space.isFresh(extent.page())) {
            pages.flush();
        }
    }

    private void deallocate(Extent extent) {
        space.deallocate(extent.page(), extent.pages());
    }

    private TreeNode leafFor(byte[] key) throws IOException {
        TreeNode node = editRoot();
        while (node.level() > 0) {
            node = child(node, node.childFor(key));
        }
        return node;
    }

    /**
     * Returns the value of a key, including this transaction's changes, or null if the key does not exist. The buffer
     * must not be modified.
     */
    @Nullable
    ByteBuffer get(byte[] key) throws IOException {
        Content at = root;
        while (at instanceof TreeNode node && node.level() > 0) {
            at = node.value(node.childFor(key));
        }
        if (at instanceof TreeNode leaf) {
            int found = leaf.find(key);
            return found < 0 ? null : value(leaf.value(found));
        }
        Extent extent = (Extent) at;
        if (extent.isNone()) {
            return null;
        }
        flushIfFresh(extent);
        return TreeReader.get(pages, extent, key, this::flushIfFresh);
    }

    private ByteBuffer value(Content content) throws IOException {
        return switch (content) {
            case Content.Inline inline -> ByteBuffer.wrap(inline.bytes()).asReadOnlyBuffer();
            case Content.Run run -> {
                flushIfFresh(run.extent());
                yield TreeReader.value(pages, run);
            }
            case Extent extent -> throw new IllegalStateException("unexpected node in a leaf");
            case TreeNode node -> throw new IllegalStateException("unexpected node in a leaf");
        };
    }

    void put(byte[] key, ByteBuffer value) throws IOException {
        TreeNode leaf = leafFor(key);
        int found = leaf.find(key);
        if (found >= 0 && leaf.value(found) instanceof Content.Run before) {
            deallocate(before.extent());
        }
        Content content;
        if (!isInline(key.length, value.remaining())) {
            content = writeValue(key, value);
        } else {
            byte[] bytes = new byte[value.remaining()];
            value.get(bytes);
            content = new Content.Inline(bytes);
        }
        if (found >= 0) {
            leaf.set(found, content);
        } else {
            int index = -found - 1;
            overgrown |= leaf.count() - index > MAX_MOVED_ENTRIES;
            leaf.insert(index, key, content);
        }
        putBytes += NodePage.ENTRY_OVERHEAD + key.length + content.encodedBytes();
    }

    private static boolean isInline(int keyBytes, int valueBytes) {
        return NodePage.ENTRY_OVERHEAD + keyBytes + valueBytes <= MAX_INLINE_ENTRY_BYTES;
    }

    /**
     * Returns how many trailing bytes of a long value are stored in its leaf: those that would only partly fill a page,
     * if they fit in a leaf.
     */
    private static int restBytes(int keyBytes, int valueBytes) {
        int bytes = RunKind.HEADER_BYTES + keyBytes + valueBytes;
        int rest = bytes % Pages.PAGE_BYTES;
        return bytes > rest && isInline(keyBytes, Extent.ENCODED_BYTES + rest) ? rest : 0;
    }

    private Content.Run writeValue(byte[] key, ByteBuffer value) throws IOException {
        byte[] rest = new byte[restBytes(key.length, value.remaining())];
        int end = value.limit() - rest.length;
        value.get(end, rest).limit(end);
        ByteBuffer run = ByteBuffer.allocate(RunKind.HEADER_BYTES + key.length + value.remaining());
        run.put(RunKind.VALUE.code()).put((byte) 0).putShort((short) key.length).putInt(0).put(key).put(value).flip();
        return new Content.Run(pages.write(space.take(Extent.pagesFor(run.limit())), run, false), rest);
    }

    /** Deletes a key; returns whether it existed. */
    boolean delete(byte[] key) throws IOException {
        TreeNode leaf = leafFor(key);
        int found = leaf.find(key);
        if (found < 0) {
            return false;
        }
        if (leaf.value(found) instanceof Content.Run run) {
            deallocate(run.extent());
        }
        leaf.remove(found, found + 1);
        return true;
    }

    /**
     * Deletes the keys from {@code from} (inclusive) to {@code to} (exclusive; null for no upper bound). Leaves that
     * are entirely within the range are read only if they have values in runs.
     */
    void deleteRange(byte[] from, byte @Nullable [] to) throws IOException {
        if (root instanceof TreeNode || !((Extent) root).isNone()) {
            TreeNode top = editRoot();
            deleteRange(top, null, null, from, to);
            if (top.count() == 0) {
                root = Extent.NONE;
            }
        }
    }

    /** Deletes a range from a subtree whose keys are between {@code low} and {@code high}; null means unbounded. */
    private void deleteRange(TreeNode node, byte @Nullable [] low, byte @Nullable [] high, byte[] from,
            byte @Nullable [] to) throws IOException {
        if (node.level() == 0) {
            int begin = insertionPoint(node, from);
            int end = to == null ? node.count() : Math.max(begin, insertionPoint(node, to));
            for (int index = begin; index < end; index++) {
                if (node.value(index) instanceof Content.Run run) {
                    deallocate(run.extent());
                }
            }
            node.remove(begin, end);
            return;
        }
        boolean first = true;
        for (int index = node.childFor(from); index < node.count()
                && (first || to == null || compare(node.key(index), to) < 0); first = false) {
            byte @Nullable [] childLow = index == 0 ? low : node.key(index);
            byte @Nullable [] childHigh = index + 1 < node.count() ? node.key(index + 1) : high;
            if (isAfter(childLow, from) && (to == null || childHigh != null && compare(childHigh, to) <= 0)) {
                deallocateSubtree(node.value(index), node.level() - 1);
                node.remove(index, index + 1);
                continue;
            }
            TreeNode child = child(node, index);
            deleteRange(child, childLow, childHigh, from, to);
            if (child.count() == 0) {
                node.remove(index, index + 1);
            } else {
                index++;
            }
        }
    }

    /** Whether all keys of a subtree with the lower bound {@code low} are greater than or equal to {@code from}. */
    private static boolean isAfter(byte @Nullable [] low, byte[] from) {
        return from.length == 0 || low != null && compare(low, from) >= 0;
    }

    private static int insertionPoint(TreeNode node, byte[] key) {
        int found = node.find(key);
        return found >= 0 ? found : -found - 1;
    }

    private static int compare(byte[] a, byte[] b) {
        return Arrays.compareUnsigned(a, b);
    }

    /** Frees the pages of a node and its whole subtree. */
    private void deallocateSubtree(Content content, int level) throws IOException {
        switch (content) {
            case Content.Inline inline -> {}
            case Content.Run run -> deallocate(run.extent());
            case Extent extent -> deallocateSubtree(extent, level);
            case TreeNode node -> {
                for (int index = 0; index < node.count(); index++) {
                    deallocateSubtree(node.value(index), level - 1);
                }
            }
        }
    }

    /**
     * Frees a stored subtree, or a value's run if {@code level} is -1. A leaf is read only if it has values in runs.
     */
    private void deallocateSubtree(Extent extent, int level) throws IOException {
        if (level > 0 || level == 0 && extent.values()) {
            NodePage node = read(extent);
            for (int index = 0; index < node.count(); index++) {
                if (node.isRun(index)) {
                    deallocateSubtree(node.extent(index), level - 1);
                }
            }
        }
        deallocate(extent);
    }

    /**
     * Marks the node at the given level on the path to a key as dirty, so that it is written to another page. Returns
     * false if that node is not at {@code page}.
     */
    boolean moveNode(byte[] key, int level, int page) throws IOException {
        if (root instanceof Extent extent && extent.page() == page) {
            editRoot();
            return true;
        }
        TreeNode node = editRoot();
        while (node.level() > level + 1) {
            node = child(node, node.childFor(key));
        }
        int index = node.childFor(key);
        if (node.level() != level + 1 || !(node.value(index) instanceof Extent found) || found.page() != page) {
            return false;
        }
        child(node, index);
        return true;
    }

    /** Moves a key's value to another run. Returns false if the value's run does not start at {@code page}. */
    boolean moveValue(byte[] key, int page) throws IOException {
        TreeNode leaf = leafFor(key);
        int index = leaf.find(key);
        if (index < 0 || !(leaf.value(index) instanceof Content.Run found) || found.extent().page() != page) {
            return false;
        }
        ByteBuffer run = pages.read(found.extent());
        RunKind.VALUE.expect(run, page, pages);
        deallocate(found.extent());
        leaf.set(index, new Content.Run(pages.write(space.take(found.extent().pages()), run, false), found.rest()));
        return true;
    }
}
