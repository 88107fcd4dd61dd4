package io.myriad.store.page;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A tree node edited by a transaction: entries in key order, in arrays that may grow beyond a page. It is split into
 * pages when the transaction writes it. Not thread-safe.
 */
final class TreeNode implements Content {

    private final int level;
    private byte[][] keys;
    private Content[] values;
    private int count;
    /** Encoded size of all entries. */
    private int entryBytes;

    TreeNode(int level) {
        this.level = level;
        keys = new byte[16][];
        values = new Content[16];
    }

    /** Creates an editable copy of a stored node. */
    TreeNode(NodePage page) {
        level = page.level();
        count = page.count();
        keys = new byte[count + 4][];
        values = new Content[count + 4];
        for (int index = 0; index < count; index++) {
            keys[index] = page.key(index);
            values[index] = page.value(index);
            entryBytes += entryBytes(keys[index], values[index]);
        }
    }

    int level() {
        return level;
    }

    int count() {
        return count;
    }

    /** Returns the encoded size of all entries, without page headers. */
    int entryBytes() {
        return entryBytes;
    }

    int entryBytes(int index) {
        return entryBytes(keys[index], values[index]);
    }

    private static int entryBytes(byte[] key, Content value) {
        return NodePage.ENTRY_OVERHEAD + key.length + value.encodedBytes();
    }

    byte[] key(int index) {
        return keys[index];
    }

    Content value(int index) {
        return values[index];
    }

    /** Returns the index of a key, or {@code -(insertion point) - 1} if it is absent. */
    int find(byte[] key) {
        return Arrays.binarySearch(keys, 0, count, key, Arrays::compareUnsigned);
    }

    /** Returns the index of the child whose subtree covers a key. */
    int childFor(byte[] key) {
        int found = find(key);
        return found >= 0 ? found : Math.max(-found - 2, 0);
    }

    void set(int index, Content value) {
        entryBytes += value.encodedBytes() - values[index].encodedBytes();
        values[index] = value;
    }

    void insert(int index, byte[] key, Content value) {
        replace(index, index, new byte[][]{key}, new Content[]{value}, 1);
    }

    void remove(int from, int to) {
        replace(from, to, new byte[0][], new Content[0], 0);
    }

    /** Replaces the entries from index {@code from} (inclusive) to {@code to} (exclusive) with new entries. */
    private void replace(int from, int to, byte[][] newKeys, Content[] newValues, int newCount) {
        for (int index = from; index < to; index++) {
            entryBytes -= entryBytes(index);
        }
        int newTotal = count - (to - from) + newCount;
        if (newTotal > keys.length) {
            int length = Math.max(newTotal, keys.length + (keys.length >> 1));
            keys = Arrays.copyOf(keys, length);
            values = Arrays.copyOf(values, length);
        }
        System.arraycopy(keys, to, keys, from + newCount, count - to);
        System.arraycopy(values, to, values, from + newCount, count - to);
        System.arraycopy(newKeys, 0, keys, from, newCount);
        System.arraycopy(newValues, 0, values, from, newCount);
        if (newTotal < count) {
            Arrays.fill(keys, newTotal, count, null);
            Arrays.fill(values, newTotal, count, null);
        }
        count = newTotal;
        for (int index = from; index < from + newCount; index++) {
            entryBytes += entryBytes(index);
        }
    }

    /**
     * Replaces the entries from index {@code from} (inclusive) to {@code to} (exclusive) with all entries of another
     * node.
     */
    void replace(int from, int to, TreeNode by) {
        replace(from, to, by.keys, by.values, by.count);
    }

    /** Adds all entries of a node whose keys are greater. */
    void append(TreeNode right) {
        replace(count, count, right);
    }

    /** Returns the size of an extent, which replaces this node in its parent when it is written. */
    @Override
    public int encodedBytes() {
        return Extent.ENCODED_BYTES;
    }

    @Override
    public void encode(ByteBuffer target) {
        throw new IllegalStateException("edited node has no page yet");
    }
}
