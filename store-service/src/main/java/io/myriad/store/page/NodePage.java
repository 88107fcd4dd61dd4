package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A tree node in its on-disk form, read in place. The header (see {@link RunKind}) is followed by an array of two-byte
 * entry offsets for binary search, then by the entries in key order. An entry consists of key length (2 bytes), value
 * length (4 bytes), key and value. If the highest bit of the value length is set, the value is replaced by the
 * {@link Extent} of its run, followed by any trailing bytes that are not in the run. In an inner node, each entry has
 * the extent of a child and a lower bound for the child's keys.
 *
 * <p>Reading allocates only the returned objects. Immutable and thread-safe.
 */
final class NodePage {

    /** Size of an entry in addition to its key and value. */
    static final int ENTRY_OVERHEAD = 2 + 2 + 4;

    private static final int KEY_OFFSET = 6;
    private static final int RUN_FLAG = 1 << 31;

    private final ByteBuffer content;
    private final int level;
    private final int count;

    private NodePage(ByteBuffer content) {
        this.content = content;
        this.level = content.get(1);
        this.count = Short.toUnsignedInt(content.getShort(2));
    }

    static NodePage read(Pages pages, Extent extent) throws IOException {
        return of(pages.read(extent), extent, pages);
    }

    /** Wraps the content of a page without copying it. */
    static NodePage of(ByteBuffer content, Extent extent, Pages pages) throws IOException {
        RunKind.NODE.expect(content, extent.page(), pages);
        return new NodePage(content);
    }

    /** Returns the node's height above the leaves; 0 for a leaf. */
    int level() {
        return level;
    }

    int count() {
        return count;
    }

    private int at(int index) {
        return Short.toUnsignedInt(content.getShort(RunKind.HEADER_BYTES + 2 * index));
    }

    private int keyLength(int at) {
        return Short.toUnsignedInt(content.getShort(at));
    }

    byte[] key(int index) {
        int at = at(index);
        return Arrays.copyOfRange(content.array(), at + KEY_OFFSET, at + KEY_OFFSET + keyLength(at));
    }

    /** Compares an entry's key with {@code key} as unsigned bytes. */
    int compareKey(int index, byte[] key) {
        int at = at(index);
        return Arrays.compareUnsigned(content.array(), at + KEY_OFFSET, at + KEY_OFFSET + keyLength(at), key, 0,
                key.length);
    }

    /** Whether the entry's value is in a run. */
    boolean isRun(int index) {
        return content.getInt(at(index) + 2) < 0;
    }

    /** The position of the entry's run. */
    Extent extent(int index) {
        int at = at(index);
        return Extent.decode(content, at + KEY_OFFSET + keyLength(at));
    }

    /** The value of a leaf entry that is stored in a run. */
    Content.Run run(int index) {
        int at = at(index);
        int valueAt = at + KEY_OFFSET + keyLength(at);
        int end = valueAt + (content.getInt(at + 2) & ~RUN_FLAG);
        return new Content.Run(Extent.decode(content, valueAt),
                Arrays.copyOfRange(content.array(), valueAt + Extent.ENCODED_BYTES, end));
    }

    /** Positions two buffers from {@link #buffer} on an entry's key and on its value or extent. */
    void view(int index, ByteBuffer key, ByteBuffer value) {
        int at = at(index);
        int valueAt = at + KEY_OFFSET + keyLength(at);
        key.clear().position(at + KEY_OFFSET).limit(valueAt);
        value.clear().position(valueAt).limit(valueAt + (content.getInt(at + 2) & ~RUN_FLAG));
    }

    /** Returns a new buffer over this node's content, for use with {@link #view}. */
    ByteBuffer buffer() {
        return content.asReadOnlyBuffer();
    }

    /** An entry's value or extent, as a copy. */
    Content value(int index) {
        if (level > 0) {
            return extent(index);
        }
        if (isRun(index)) {
            return run(index);
        }
        int at = at(index);
        int valueAt = at + KEY_OFFSET + keyLength(at);
        return new Content.Inline(Arrays.copyOfRange(content.array(), valueAt, valueAt + content.getInt(at + 2)));
    }

    /** Returns the index of a key, or {@code -(insertion point) - 1} if it is absent. */
    int find(byte[] key) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = compareKey(middle, key);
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

    /** Returns the index of the child whose subtree covers a key. */
    int childFor(byte[] key) {
        int found = find(key);
        return found >= 0 ? found : Math.max(-found - 2, 0);
    }

    /**
     * Encodes a range of an edited node's entries as a page. Child nodes must already have been replaced by their
     * extents.
     */
    static ByteBuffer encode(TreeNode node, int from, int to, int bytes) {
        ByteBuffer page = ByteBuffer.allocate(bytes);
        page.put(RunKind.NODE.code()).put((byte) node.level()).putShort((short) (to - from)).putInt(0);
        int at = RunKind.HEADER_BYTES + 2 * (to - from);
        for (int index = from; index < to; index++) {
            page.putShort((short) at);
            byte[] key = node.key(index);
            Content value = node.value(index);
            ByteBuffer entry = page.duplicate().position(at);
            int length = value.encodedBytes();
            entry.putShort((short) key.length).putInt(value instanceof Content.Inline ? length : length | RUN_FLAG)
                    .put(key);
            value.encode(entry);
            at = entry.position();
        }
        return page.position(at).flip();
    }
}
