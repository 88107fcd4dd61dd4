package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Visits the entries of an immutable tree in key order. Buffers for leaves and values are reused, so that scanning a
 * tree of many gigabytes creates no garbage. Not thread-safe.
 */
final class TreeVisit {
    private final Pages pages;
    private final byte[] from;
    private final byte @Nullable [] to;
    private final PageReader.Visitor visitor;
    private ByteBuffer leaf = ByteBuffer.allocate(Pages.PAGE_BYTES);
    private ByteBuffer value = ByteBuffer.allocate(2 * Pages.PAGE_BYTES);

    /**
     * @param from the start of the range (inclusive)
     * @param to the end of the range (exclusive); null for no upper bound
     */
    TreeVisit(Pages pages, byte[] from, byte @Nullable [] to, PageReader.Visitor visitor) {
        this.pages = pages;
        this.from = from;
        this.to = to;
        this.visitor = visitor;
    }

    /** Visits a subtree. Returns false if the visitor stopped the traversal or the end of the range was reached. */
    boolean visit(Extent extent) throws IOException {
        leaf = pages.read(extent, Pages.NOTHING, leaf);
        NodePage node = NodePage.of(leaf, extent, pages);
        if (node.level() == 0) {
            return visitEntries(node);
        }
        leaf = ByteBuffer.allocate(Pages.PAGE_BYTES); // the old buffer holds an inner node, which is needed while its children are read
        for (int index = node.childFor(from); index < node.count() && !isAtEnd(node, index); index++) {
            if (!visit(node.extent(index))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether all keys of a child are at or after the end of the range. The first child's separator is ignored, because
     * its keys may be smaller.
     */
    private boolean isAtEnd(NodePage node, int index) {
        return to != null && (index > 0 ? node.compareKey(index, to) >= 0 : Arrays.compareUnsigned(from, to) >= 0);
    }

    private boolean visitEntries(NodePage node) throws IOException {
        ByteBuffer key = node.buffer();
        ByteBuffer inline = node.buffer();
        int found = node.find(from);
        for (int index = found >= 0 ? found : -found - 1; index < node.count(); index++) {
            if (to != null && node.compareKey(index, to) >= 0) {
                return false;
            }
            node.view(index, key, inline);
            if (!visitor.visit(key, node.isRun(index) ? value(node.run(index)) : inline)) {
                return false;
            }
        }
        return true;
    }

    private ByteBuffer value(Content.Run run) throws IOException {
        value = pages.read(run.extent(), run.rest(), value);
        return TreeReader.valueIn(value, run.extent(), pages);
    }
}
