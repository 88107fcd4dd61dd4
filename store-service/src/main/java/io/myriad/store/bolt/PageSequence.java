package io.myriad.store.bolt;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import org.jspecify.annotations.Nullable;

/** Numbers and writes the pages of a file in sequence, starting after the meta pages. */
final class PageSequence {

    private final @Nullable OutputStream target;
    private long next = BoltMeta.PAGES;

    /** @param target null if the pages are only counted */
    PageSequence(@Nullable OutputStream target) {
        this.target = target;
    }

    /** Returns the ID of the next page. */
    long next() {
        return next;
    }

    /** Appends a page with its overflow pages. */
    long append(BoltPage page) throws IOException {
        long id = next;
        int pages = Math.ceilDiv(page.bytes(), BoltLayout.PAGE_BYTES);
        if (target != null) {
            ByteBuffer content = ByteBuffer.allocate(pages * BoltLayout.PAGE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            page.encode(content, id, pages - 1);
            target.write(content.array());
        }
        next += pages;
        return id;
    }
}
