package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Looks up keys in an immutable tree. It caches the path to the last key, so ascending lookups of nearby keys read
 * each leaf once. Not thread-safe.
 */
final class TreeCursor {

    /** A node on the cached path, with its location in the file. */
    private record Step(Extent extent, NodePage node) {}

    private final Pages pages;
    private final Extent root;
    private final List<Step> path = new ArrayList<>();

    TreeCursor(Pages pages, Extent root) {
        this.pages = pages;
        this.root = root;
    }

    /** Returns the value of a key as a read-only buffer, or null if the key does not exist. */
    @Nullable
    ByteBuffer get(byte[] key) throws IOException {
        if (root.isNone()) {
            return null;
        }
        Extent at = root;
        for (int depth = 0;; depth++) {
            NodePage node = node(depth, at);
            if (node.level() > 0) {
                at = node.extent(node.childFor(key));
                continue;
            }
            int found = node.find(key);
            if (found < 0) {
                return null;
            }
            if (node.isRun(found)) {
                return TreeReader.value(pages, node.run(found));
            }
            ByteBuffer value = node.buffer();
            node.view(found, node.buffer(), value);
            return value;
        }
    }

    private NodePage node(int depth, Extent extent) throws IOException {
        if (depth < path.size()) {
            Step known = path.get(depth);
            if (known.extent.page() == extent.page()) {
                return known.node;
            }
            path.subList(depth, path.size()).clear();
        }
        NodePage node = NodePage.read(pages, extent);
        path.add(new Step(extent, node));
        return node;
    }
}
