package io.myriad.store.page;

import java.io.IOException;

/**
 * Writes the nodes edited by a transaction to new pages, from the leaves up, because a node contains the checksums of
 * its children.
 *
 * <p>First, underfull nodes are merged with a neighbour and empty ones removed ({@link #rebalance}); then each node is
 * split into as many pages as it fills. A node in the middle of the tree is split evenly, to leave room in each part;
 * the last one of a level into full pages, because with ascending keys, such as revisions, nothing is inserted before
 * it again.
 */
final class TreeWriter {

    /** Maximum size of the entries of a node. */
    static final int CAPACITY = Pages.PAGE_BYTES - RunKind.HEADER_BYTES;

    /** A node whose entries are smaller than this in total is merged with a neighbour. */
    private static final int UNDERFULL_BYTES = CAPACITY / 4;

    private final Pages pages;
    private final PageSpace space;
    private final TreeEditor editor;

    TreeWriter(Pages pages, PageSpace space, TreeEditor editor) {
        this.pages = pages;
        this.space = space;
        this.editor = editor;
    }

    /** Writes all edited nodes and returns the new root. The editor continues with the written tree. */
    Extent write() throws IOException {
        Extent written = editor.root() instanceof TreeNode node ? writeRoot(node) : (Extent) editor.root();
        editor.root(written);
        pages.flush();
        return written;
    }

    private Extent writeRoot(TreeNode root) throws IOException {
        rebalance(root);
        TreeNode top = root;
        while (top.level() > 0 && top.count() == 1) {
            if (!(top.value(0) instanceof TreeNode child)) {
                return (Extent) top.value(0);
            }
            top = child;
        }
        if (top.count() == 0) {
            return Extent.NONE;
        }
        writeBelow(top, true);
        TreeNode parts = cut(top, true);
        while (parts.count() > 1) {
            parts = cut(parts, true);
        }
        return (Extent) parts.value(0);
    }

    /** Removes empty descendants of a node and merges underfull ones with a neighbour. */
    private void rebalance(TreeNode node) throws IOException {
        if (node.level() == 0) {
            return;
        }
        for (int index = 0; index < node.count(); index++) {
            if (node.value(index) instanceof TreeNode child) {
                rebalance(child);
            }
        }
        for (int index = 0; index < node.count();) {
            if (!(node.value(index) instanceof TreeNode child)) {
                index++;
            } else if (child.count() == 0) {
                node.remove(index, index + 1);
            } else if (child.entryBytes() < UNDERFULL_BYTES && node.count() > 1) {
                index = Math.max(index - 1, 0);
                editor.child(node, index).append(editor.child(node, index + 1));
                node.remove(index + 1, index + 2);
            } else {
                index++;
            }
        }
    }

    private void writeBelow(TreeNode node, boolean last) throws IOException {
        if (node.level() == 0) {
            return;
        }
        for (int index = 0; index < node.count();) {
            int parts = 1;
            if (node.value(index) instanceof TreeNode child) {
                boolean lastChild = last && index == node.count() - 1;
                writeBelow(child, lastChild);
                TreeNode written = cut(child, lastChild);
                node.replace(index, index + 1, written);
                parts = written.count();
            }
            index += parts;
        }
    }

    /** Writes a node to as many pages as it needs. Returns a node with the parent's entries for these pages. */
    private TreeNode cut(TreeNode node, boolean last) throws IOException {
        TreeNode above = new TreeNode(node.level() + 1);
        int parts = (node.entryBytes() + CAPACITY - 1) / CAPACITY;
        int wanted = last ? CAPACITY : (node.entryBytes() + parts - 1) / parts;
        int from = 0;
        int bytes = 0;
        for (int index = 0; index < node.count(); index++) {
            int entryBytes = node.entryBytes(index);
            if (bytes >= wanted || bytes + entryBytes > CAPACITY) {
                above.insert(above.count(), node.key(from), writePart(node, from, index, bytes));
                from = index;
                bytes = 0;
            }
            bytes += entryBytes;
        }
        above.insert(above.count(), node.key(from), writePart(node, from, node.count(), bytes));
        return above;
    }

    private Extent writePart(TreeNode node, int from, int to, int entryBytes) throws IOException {
        boolean values = false;
        for (int index = from; index < to && !values; index++) {
            values = node.value(index) instanceof Content.Run
                    || node.value(index) instanceof Extent extent && extent.values();
        }
        return pages.write(space.take(1), NodePage.encode(node, from, to, RunKind.HEADER_BYTES + entryBytes), values);
    }
}
