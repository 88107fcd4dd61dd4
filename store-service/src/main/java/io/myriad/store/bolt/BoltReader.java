package io.myriad.store.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.myriad.store.disk.ByteSource;

/**
 * Reads a database that may be corrupt or malicious. Every offset is checked against its page, every page against the
 * file, and no byte is returned twice, so the time to read any file is bounded by its length. Pages are
 * released when they have been read, so a bucket can be visited only once.
 */
public final class BoltReader {

    private static final int MIN_PAGE_BYTES = 512;
    private static final int MAX_PAGE_BYTES = 1 << 20;
    /** Maximum tree depth, far more than any valid file has. */
    private static final int MAX_DEPTH = 64;

    private final ByteSource file;
    private final long fileBytes;
    private final BoltMeta meta;
    private final BitSet visited = new BitSet();
    private final Map<String, ByteBuffer> buckets = new TreeMap<>();

    /** Receives entries. Key and value are read-only views of the file and are valid only while it is open. */
    @FunctionalInterface
    public interface Visitor {
        void accept(ByteBuffer key, ByteBuffer value) throws IOException;
    }

    /** @param bytes length of the database in the file; a hash may follow it */
    public BoltReader(ByteSource file, long bytes) throws IOException {
        this.file = file;
        fileBytes = Math.min(bytes, file.size());
        meta = meta();
        visit(page(meta.root()), 0, (flags, key, value) -> {
            if ((flags & BoltLayout.BUCKET) == 0) {
                throw new CorruptBoltException(meta.root(), "key outside of any bucket");
            }
            buckets.put(StandardCharsets.UTF_8.decode(key).toString(), value);
        });
    }

    /** Receives the elements of a leaf. */
    @FunctionalInterface
    private interface Elements {
        void accept(int flags, ByteBuffer key, ByteBuffer value) throws IOException;
    }

    private BoltMeta meta() throws IOException {
        BoltMeta newest = metaAt(0);
        // Try every page size: if the first meta page is corrupt, the offset of the second is unknown.
        for (int bytes = MIN_PAGE_BYTES; bytes <= MAX_PAGE_BYTES; bytes *= 2) {
            BoltMeta second = metaAt(bytes);
            if (second != null && second.pageBytes() == bytes
                    && (newest == null || second.transaction() > newest.transaction())) {
                newest = second;
            }
        }
        if (newest == null) {
            throw new CorruptBoltException("both meta pages are invalid");
        }
        long pages = fileBytes / newest.pageBytes();
        if (newest.pages() < BoltMeta.PAGES || newest.pages() > pages || pages > Integer.MAX_VALUE) {
            throw new CorruptBoltException("expected " + newest.pages() + " pages, found " + pages);
        }
        return newest;
    }

    private @Nullable BoltMeta metaAt(long offset) throws IOException {
        int bytes = 128;
        if (offset + bytes > fileBytes) {
            return null;
        }
        BoltMeta found = BoltMeta.decode(buffer(offset, bytes));
        return found == null || found.pageBytes() < MIN_PAGE_BYTES || found.pageBytes() > MAX_PAGE_BYTES
                || Integer.bitCount(found.pageBytes()) != 1 ? null : found;
    }

    private ByteBuffer buffer(long offset, long bytes) throws IOException {
        return file.read(offset, (int) bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Names of the buckets. */
    public Set<String> buckets() {
        return buckets.keySet();
    }

    /** Visits a bucket's entries in key order. Does nothing if the bucket does not exist. */
    public void visit(String name, Visitor visitor) throws IOException {
        ByteBuffer bucket = buckets.get(name);
        if (bucket == null) {
            return;
        }
        if (bucket.remaining() < BoltLayout.BUCKET_HEADER_BYTES) {
            throw new CorruptBoltException("bucket " + name + " has no header");
        }
        long root = bucket.order(ByteOrder.LITTLE_ENDIAN).getLong(0);
        Page page = root != 0
                ? page(root)
                : new Page(0, bucket.slice(BoltLayout.BUCKET_HEADER_BYTES,
                        bucket.remaining() - BoltLayout.BUCKET_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN));
        byte[][] last = {null};
        visit(page, 0, (flags, key, value) -> {
            if ((flags & BoltLayout.BUCKET) != 0) {
                throw new CorruptBoltException("unexpected nested bucket in bucket " + name);
            }
            byte[] bytes = new byte[key.remaining()];
            key.get(0, bytes);
            if (last[0] != null && Arrays.compareUnsigned(last[0], bytes) >= 0) {
                throw new CorruptBoltException("keys of bucket " + name + " are out of order");
            }
            last[0] = bytes;
            visitor.accept(key, value);
        });
    }

    /** A page with its overflow pages. */
    private record Page(long id, ByteBuffer bytes) {}

    private Page page(long id) throws IOException {
        long size = meta.pageBytes();
        long pages = meta.pages();
        if (id < BoltMeta.PAGES || id >= pages) {
            throw new CorruptBoltException(id, "page number out of range, the file has " + pages + " pages");
        }
        long overflow = Integer.toUnsignedLong(buffer(id * size, size).getInt(BoltLayout.PAGE_OVERFLOW_OFFSET));
        long bytes = (overflow + 1) * size;
        if (overflow >= pages - id || bytes > Integer.MAX_VALUE) {
            throw new CorruptBoltException(id, "invalid overflow of " + overflow + " pages");
        }
        for (long each = id; each <= id + overflow; each++) {
            if (visited.get((int) each)) {
                throw new CorruptBoltException(each, "page is referenced twice");
            }
            visited.set((int) each);
        }
        ByteBuffer content = buffer(id * size, bytes);
        if (content.getLong(0) != id) {
            throw new CorruptBoltException(id, "unexpected page number " + content.getLong(0));
        }
        file.release(id * size, (int) bytes);
        return new Page(id, content);
    }

    private void visit(Page page, int depth, Elements elements) throws IOException {
        ByteBuffer bytes = page.bytes;
        if (depth > MAX_DEPTH || bytes.remaining() < BoltLayout.PAGE_HEADER_BYTES) {
            throw new CorruptBoltException(page.id, depth > MAX_DEPTH ? "tree is too deep" : "missing page header");
        }
        int flags = Short.toUnsignedInt(bytes.getShort(BoltLayout.PAGE_FLAGS_OFFSET));
        int count = Short.toUnsignedInt(bytes.getShort(BoltLayout.PAGE_COUNT_OFFSET));
        if (flags != BoltLayout.LEAF && (flags != BoltLayout.BRANCH || count == 0)) {
            throw new CorruptBoltException(page.id, "invalid flags " + flags + " with " + count + " elements");
        }
        if (BoltLayout.PAGE_HEADER_BYTES + count * BoltLayout.ELEMENT_BYTES > bytes.remaining()) {
            throw new CorruptBoltException(page.id, "element count " + count + " exceeds the page");
        }
        long left = bytes.remaining();
        for (int i = 0; i < count; i++) {
            int at = BoltLayout.PAGE_HEADER_BYTES + i * BoltLayout.ELEMENT_BYTES;
            if (flags == BoltLayout.BRANCH) {
                visit(page(bytes.getLong(at + 8)), depth + 1, elements);
            } else {
                long key = at + Integer.toUnsignedLong(bytes.getInt(at + 4));
                long value = key + Integer.toUnsignedLong(bytes.getInt(at + 8));
                long end = value + Integer.toUnsignedLong(bytes.getInt(at + 12));
                left -= end - key;
                if (end > bytes.limit() || left < 0) {
                    throw new CorruptBoltException(page.id,
                            "element " + i + " exceeds the page or overlaps another element");
                }
                elements.accept(bytes.getInt(at), bytes.slice((int) key, (int) (value - key)),
                        bytes.slice((int) value, (int) (end - value)));
            }
        }
    }
}
