package io.myriad.store.mvcc;

import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * The ordered key index: a persistent (copy-on-write) B+tree whose leaves hold the newest {@link KeyVersion} of every
 * key, in key order.
 *
 * <p><b>Design.</b> A tree is immutable, so readers take no lock and copy nothing. The single writer uses an
 * {@link Editor}, which copies a node the first time an edit session touches it and modifies the copy in place
 * afterwards; a session of hundreds of writes copies each path once. {@link Editor#snapshot} ends the session and
 * freezes the returned tree.
 *
 * <p><b>Layout.</b> A leaf is only an array of versions; keys are read from the versions' own bytes. An inner node has
 * a separator key for each child but the first. Every node counts its live keys (those whose newest version is not a
 * tombstone), so counting a range takes two descents.
 *
 * <p><b>Cost.</b> Lookup O(log n); range O(log n + keys); count O(log n). One reference per key, in leaves of up to
 * {@value #MAX_WIDTH}. Deleted keys remain as tombstones until {@link Editor#remove}; underfull nodes are merged with a
 * neighbour.
 */
final class KeyTree {

    /** Maximum number of entries in a node. Wide leaves make ranges fast; narrow ones make path copies cheap. */
    static final int MAX_WIDTH = 64;

    /** A node with fewer entries than this is merged with a neighbour if both fit in one. */
    private static final int MIN_WIDTH = 16;

    /** The width of the nodes of a tree that is built at once, which leaves room for insertions. */
    private static final int BUILD_WIDTH = 48;
    /** Spare room in the arrays of a copied node. */
    private static final int SLACK = 4;

    static final KeyTree EMPTY = new KeyTree(new Leaf(0, new KeyVersion[SLACK], 0, 0));

    private final Node root;

    private KeyTree(Node root) {
        this.root = root;
    }

    /** Visits the newest version of each key, in key order. */
    @FunctionalInterface
    interface Visitor {
        /** Visits the newest version of a key; returns false to stop the traversal. */
        boolean visit(KeyVersion newest);
    }

    abstract static sealed class Node permits Leaf, Inner {
        final long session;
        int width;
        int live;

        Node(long session, int width, int live) {
            this.session = session;
            this.width = width;
            this.live = live;
        }
    }

    static final class Leaf extends Node {
        KeyVersion[] entries;

        Leaf(long session, KeyVersion[] entries, int width, int live) {
            super(session, width, live);
            this.entries = entries;
        }

        /** Returns the index of the key, or {@code -(insertion point) - 1} if it is absent. */
        int find(byte[] key) {
            int low = 0;
            int high = width - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                int order = entries[middle].compareKey(key);
                if (order < 0) {
                    low = middle + 1;
                } else if (order > 0) {
                    high = middle - 1;
                } else {
                    return middle;
                }
            }
            return -low - 1;
        }
    }

    static final class Inner extends Node {
        Node[] children;
        /**
         * {@code separators[i]} is less than or equal to every key under {@code children[i]}, and greater than every
         * key under earlier children. Element 0 is unused.
         */
        byte[][] separators;

        Inner(long session, Node[] children, byte[][] separators, int width, int live) {
            super(session, width, live);
            this.children = children;
            this.separators = separators;
        }

        int childFor(byte[] key) {
            int low = 1;
            int high = width - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                if (Arrays.compareUnsigned(separators[middle], key) <= 0) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return high;
        }
    }

    /** The newest version of a key, tombstones included. */
    @Nullable
    KeyVersion get(byte[] key) {
        return get(root, key);
    }

    private static @Nullable KeyVersion get(Node from, byte[] key) {
        Node node = from;
        while (node instanceof Inner inner) {
            node = inner.children[inner.childFor(key)];
        }
        Leaf leaf = (Leaf) node;
        int index = leaf.find(key);
        return index < 0 ? null : leaf.entries[index];
    }

    /** Returns the number of keys whose newest version is not a tombstone. */
    int liveCount() {
        return root.live;
    }

    /** Returns the number of live keys in a range, which must not be a single key. */
    int liveCount(KeyRange range) {
        byte[] to = range.to();
        int before = liveBefore(root, range.from());
        int until = to == null || to.length == 0 ? root.live : liveBefore(root, to);
        return Math.max(0, until - before);
    }

    private static int liveBefore(Node from, byte[] key) {
        int count = 0;
        Node node = from;
        while (node instanceof Inner inner) {
            int child = inner.childFor(key);
            for (int i = 0; i < child; i++) {
                count += inner.children[i].live;
            }
            node = inner.children[child];
        }
        Leaf leaf = (Leaf) node;
        int index = leaf.find(key);
        int end = index < 0 ? -index - 1 : index;
        for (int i = 0; i < end; i++) {
            if (!leaf.entries[i].isTombstone()) {
                count++;
            }
        }
        return count;
    }

    /** Visits the newest version, tombstones included, of every key in a range in key order. */
    void visit(KeyRange range, Visitor visitor) {
        visit(root, range, visitor);
    }

    private static void visit(Node root, KeyRange range, Visitor visitor) {
        if (range.isSingle()) {
            KeyVersion version = get(root, range.from());
            if (version != null) {
                visitor.visit(version);
            }
            return;
        }
        byte[] to = range.to();
        walk(root, range.from(), to == null || to.length == 0 ? null : to, visitor);
    }

    /**
     * Visits the keys of a subtree. A null {@code from} or {@code to} means that this bound need not be checked in the
     * subtree.
     */
    private static boolean walk(Node node, byte @Nullable [] from, byte @Nullable [] to, Visitor visitor) {
        if (node instanceof Leaf leaf) {
            int start = from == null ? 0 : leaf.find(from);
            for (int i = start < 0 ? -start - 1 : start; i < leaf.width; i++) {
                KeyVersion version = leaf.entries[i];
                if (to != null && version.compareKey(to) >= 0 || !visitor.visit(version)) {
                    return false;
                }
            }
            return true;
        }
        Inner inner = (Inner) node;
        int first = from == null ? 0 : inner.childFor(from);
        int last = to == null ? inner.width - 1 : inner.childFor(to);
        for (int i = first; i <= last; i++) {
            if (!walk(inner.children[i], i == first ? from : null, i == last ? to : null, visitor)) {
                return false;
            }
        }
        return true;
    }

    /** Checks key order, node sizes and live counts of the whole tree, and throws on a violation. For tests. */
    void checkInvariants() {
        check(root, null, null, true);
    }

    private static int check(Node node, byte @Nullable [] low, byte @Nullable [] high, boolean isRoot) {
        if (node.width > MAX_WIDTH || node.width == 0 && !isRoot) {
            throw new IllegalStateException("node width " + node.width);
        }
        int live = 0;
        if (node instanceof Leaf leaf) {
            for (int i = 0; i < leaf.width; i++) {
                KeyVersion entry = leaf.entries[i];
                if (low != null && entry.compareKey(low) < 0 || high != null && entry.compareKey(high) >= 0
                        || i > 0 && leaf.entries[i - 1].compareKey(entry.key()) >= 0) {
                    throw new IllegalStateException("key out of order: " + entry);
                }
                live += entry.isTombstone() ? 0 : 1;
            }
        } else {
            Inner inner = (Inner) node;
            for (int i = 0; i < inner.width; i++) {
                live += check(inner.children[i], i == 0 ? low : inner.separators[i],
                        i == inner.width - 1 ? high : inner.separators[i + 1], false);
            }
        }
        if (live != node.live) {
            throw new IllegalStateException("node counts " + node.live + " live keys, found " + live);
        }
        return live;
    }

    /** Builds a tree from versions in strictly ascending key order. */
    static KeyTree ofSorted(KeyVersion[] newest) {
        if (newest.length == 0) {
            return EMPTY;
        }
        Node[] level = grouped(newest, entries -> new Leaf(0, entries, entries.length,
                (int) Arrays.stream(entries).filter(entry -> !entry.isTombstone()).count()));
        while (level.length > 1) {
            level = grouped(level, children -> new Inner(0, children,
                    Arrays.stream(children).map(KeyTree::firstKey).toArray(byte[][]::new), children.length,
                    Arrays.stream(children).mapToInt(child -> child.live).sum()));
        }
        return new KeyTree(level[0]);
    }

    private static <T> Node[] grouped(T[] items, Function<T[], Node> parent) {
        return IntStream.range(0, Math.ceilDiv(items.length, BUILD_WIDTH))
                .mapToObj(group -> parent.apply(Arrays.copyOfRange(items, group * BUILD_WIDTH,
                        Math.min(items.length, (group + 1) * BUILD_WIDTH))))
                .toArray(Node[]::new);
    }

    private static byte[] firstKey(Node node) {
        return switch (node) {
            case Leaf leaf -> leaf.entries[0].key();
            case Inner inner -> firstKey(inner.children[0]);
        };
    }

    /** The writer's mutable handle on the tree. Not thread-safe. */
    static final class Editor {
        private Node root;
        private long session = 1;

        Editor(KeyTree tree) {
            root = tree.root;
        }

        /** The current tree; later edits do not change it. */
        KeyTree snapshot() {
            session++;
            return new KeyTree(root);
        }

        @Nullable
        KeyVersion get(byte[] key) {
            return KeyTree.get(root, key);
        }

        /** Walks the current tree; the visitor must not edit it. */
        void visit(KeyRange range, Visitor visitor) {
            KeyTree.visit(root, range, visitor);
        }

        int liveCount(KeyRange range) {
            return new KeyTree(root).liveCount(range);
        }

        /** Makes {@code version} the newest version of its key and returns the previous one, or null. */
        @Nullable
        KeyVersion put(byte[] key, KeyVersion version) {
            Node editable = editable(root);
            KeyVersion replaced = put(editable, key, version);
            if (editable.width > MAX_WIDTH) {
                Node[] children = new Node[2 + SLACK];
                byte[][] separators = new byte[2 + SLACK][];
                children[0] = editable;
                Inner grown = new Inner(session, children, separators, 1, editable.live);
                split(grown, 0);
                editable = grown;
            }
            root = editable;
            return replaced;
        }

        private @Nullable KeyVersion put(Node node, byte[] key, KeyVersion version) {
            if (node instanceof Inner inner) {
                int index = inner.childFor(key);
                Node child = editable(inner.children[index]);
                inner.children[index] = child;
                int before = child.live;
                KeyVersion replaced = put(child, key, version);
                inner.live += child.live - before;
                if (child.width > MAX_WIDTH) {
                    split(inner, index);
                }
                return replaced;
            }
            Leaf leaf = (Leaf) node;
            int index = leaf.find(key);
            int gained = version.isTombstone() ? 0 : 1;
            if (index >= 0) {
                KeyVersion replaced = leaf.entries[index];
                leaf.entries[index] = version;
                leaf.live += gained - (replaced.isTombstone() ? 0 : 1);
                return replaced;
            }
            int at = -index - 1;
            if (leaf.width == leaf.entries.length) {
                leaf.entries = Arrays.copyOf(leaf.entries,
                        Math.min(MAX_WIDTH + 1, leaf.width + Math.max(SLACK, leaf.width / 2)));
            }
            System.arraycopy(leaf.entries, at, leaf.entries, at + 1, leaf.width - at);
            leaf.entries[at] = version;
            leaf.width++;
            leaf.live += gained;
            return null;
        }

        /** Removes a key that has only a compacted tombstone left. */
        void remove(byte[] key) {
            Node editable = editable(root);
            remove(editable, key);
            while (editable instanceof Inner inner && inner.width == 1) {
                editable = inner.children[0];
            }
            root = editable.width == 0 ? EMPTY.root : editable;
        }

        private void remove(Node node, byte[] key) {
            if (node instanceof Inner inner) {
                int index = inner.childFor(key);
                Node child = editable(inner.children[index]);
                inner.children[index] = child;
                int before = child.live;
                remove(child, key);
                inner.live += child.live - before;
                if (child.width < MIN_WIDTH) {
                    mergeUnderfull(inner, index);
                }
                return;
            }
            Leaf leaf = (Leaf) node;
            int index = leaf.find(key);
            if (index < 0) {
                return;
            }
            leaf.live -= leaf.entries[index].isTombstone() ? 0 : 1;
            System.arraycopy(leaf.entries, index + 1, leaf.entries, index, leaf.width - index - 1);
            leaf.width--;
            leaf.entries[leaf.width] = null;
        }

        private Node editable(Node node) {
            if (node.session == session) {
                return node;
            }
            return switch (node) {
                case Leaf leaf ->
                    new Leaf(session, Arrays.copyOf(leaf.entries, room(leaf.width)), leaf.width, leaf.live);
                case Inner inner -> new Inner(session, Arrays.copyOf(inner.children, room(inner.width)),
                        Arrays.copyOf(inner.separators, room(inner.width)),
                        inner.width, inner.live);
            };
        }

        private static int room(int width) {
            return Math.min(MAX_WIDTH + 1, width + SLACK);
        }

        /** Splits the over-full child at {@code index} of an editable node in two halves. */
        private void split(Inner parent, int index) {
            Node right;
            byte[] separator;
            switch (parent.children[index]) {
                case Leaf left -> {
                    int half = left.width / 2;
                    KeyVersion[] moved = Arrays.copyOfRange(left.entries, half, left.width + SLACK);
                    int live = 0;
                    for (int i = half; i < left.width; i++) {
                        live += left.entries[i].isTombstone() ? 0 : 1;
                        left.entries[i] = null;
                    }
                    right = new Leaf(session, moved, left.width - half, live);
                    separator = moved[0].key();
                    left.width = half;
                    left.live -= live;
                }
                case Inner left -> {
                    int half = left.width / 2;
                    Node[] moved = Arrays.copyOfRange(left.children, half, left.width + SLACK);
                    byte[][] separators = Arrays.copyOfRange(left.separators, half, left.width + SLACK);
                    int live = 0;
                    for (int i = half; i < left.width; i++) {
                        live += left.children[i].live;
                        left.children[i] = null;
                        left.separators[i] = null;
                    }
                    right = new Inner(session, moved, separators, left.width - half, live);
                    separator = separators[0];
                    left.width = half;
                    left.live -= live;
                }
            }
            insertChild(parent, index + 1, right, separator);
        }

        private static void insertChild(Inner parent, int at, Node child, byte[] separator) {
            if (parent.width == parent.children.length) {
                int capacity = Math.min(MAX_WIDTH + 1, parent.width + Math.max(SLACK, parent.width / 2));
                parent.children = Arrays.copyOf(parent.children, capacity);
                parent.separators = Arrays.copyOf(parent.separators, capacity);
            }
            System.arraycopy(parent.children, at, parent.children, at + 1, parent.width - at);
            System.arraycopy(parent.separators, at, parent.separators, at + 1, parent.width - at);
            parent.children[at] = child;
            parent.separators[at] = separator;
            parent.width++;
        }

        private static void removeChild(Inner parent, int at) {
            System.arraycopy(parent.children, at + 1, parent.children, at, parent.width - at - 1);
            System.arraycopy(parent.separators, at + 1, parent.separators, at, parent.width - at - 1);
            parent.width--;
            parent.children[parent.width] = null;
            parent.separators[parent.width] = null;
        }

        /** Merges an underfull child with a neighbour if both fit in one node, and removes an empty child. */
        private void mergeUnderfull(Inner parent, int index) {
            if (parent.children[index].width == 0) {
                removeChild(parent, index);
                return;
            }
            if (parent.width == 1) {
                return;
            }
            int leftIndex = index == 0 ? 0 : index - 1;
            Node left = parent.children[leftIndex];
            Node right = parent.children[leftIndex + 1];
            if (left.width + right.width > MAX_WIDTH) {
                return;
            }
            Node joined = editable(left);
            int width = joined.width;
            if (joined instanceof Leaf into && right instanceof Leaf from) {
                into.entries = Arrays.copyOf(into.entries, room(width + from.width));
                System.arraycopy(from.entries, 0, into.entries, width, from.width);
            } else if (joined instanceof Inner into && right instanceof Inner from) {
                into.children = Arrays.copyOf(into.children, room(width + from.width));
                into.separators = Arrays.copyOf(into.separators, room(width + from.width));
                System.arraycopy(from.children, 0, into.children, width, from.width);
                System.arraycopy(from.separators, 0, into.separators, width, from.width);
                into.separators[width] = parent.separators[leftIndex + 1];
            } else {
                throw new IllegalStateException("cannot merge a leaf with an inner node");
            }
            joined.width += right.width;
            joined.live += right.live;
            parent.children[leftIndex] = joined;
            removeChild(parent, leftIndex + 1);
        }
    }
}
