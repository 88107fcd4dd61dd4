package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;

import org.jspecify.annotations.Nullable;

/** Reads an immutable tree. Thread-safe. */
final class TreeReader {

    private TreeReader() {}

    /** Notified of each run before it is read. */
    @FunctionalInterface
    interface BeforeRead {
        void reading(Extent extent) throws IOException;
    }

    /** Returns the value of a key as a read-only buffer, or null if the key does not exist. */
    static @Nullable ByteBuffer get(Pages pages, Extent root, byte[] key, BeforeRead before) throws IOException {
        Extent at = root;
        while (true) {
            before.reading(at);
            NodePage node = NodePage.read(pages, at);
            if (node.level() > 0) {
                at = node.extent(node.childFor(key));
                continue;
            }
            int found = node.find(key);
            if (found < 0) {
                return null;
            }
            if (node.isRun(found)) {
                Content.Run run = node.run(found);
                before.reading(run.extent());
                return value(pages, run);
            }
            ByteBuffer value = node.buffer();
            node.view(found, node.buffer(), value);
            return value;
        }
    }

    /** Reads a value from a run. */
    static ByteBuffer value(Pages pages, Content.Run run) throws IOException {
        return valueIn(pages.read(run.extent(), run.rest()), run.extent(), pages);
    }

    /** Extracts the value from the content of its run. */
    static ByteBuffer valueIn(ByteBuffer content, Extent extent, Pages pages) throws IOException {
        RunKind.VALUE.expect(content, extent.page(), pages);
        return content.position(RunKind.HEADER_BYTES + Short.toUnsignedInt(content.getShort(2))).asReadOnlyBuffer();
    }
}
