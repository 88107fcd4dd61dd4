package io.myriad.store.page;

import java.nio.ByteBuffer;

/**
 * The payload of a tree node's entry: an inline value, a reference to a value or child node, or the child node itself
 * while a transaction edits it.
 */
sealed interface Content permits Content.Inline, Content.Run, Extent, TreeNode {

    /** Returns the encoded size in the node's page. */
    int encodedBytes();

    void encode(ByteBuffer target);

    /** A value that is short enough to be stored in its leaf. The array is not copied and never modified. */
    record Inline(byte[] bytes) implements Content {
        @Override
        public int encodedBytes() {
            return bytes.length;
        }

        @Override
        public void encode(ByteBuffer target) {
            target.put(bytes);
        }
    }

    /**
     * A value that is too long for its leaf and is stored in a run of overflow pages.
     *
     * @param extent the location of the run
     * @param rest the value's last bytes, which would only partly fill a page and are stored in the leaf after the
     *         extent; never modified
     */
    record Run(Extent extent, byte[] rest) implements Content {
        @Override
        public int encodedBytes() {
            return Extent.ENCODED_BYTES + rest.length;
        }

        @Override
        public void encode(ByteBuffer target) {
            extent.encode(target);
            target.put(rest);
        }
    }
}
