package io.myriad.store.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Writes a database to an empty file: buckets ordered by name, entries ordered by key (unsigned bytes). It needs
 * memory for only a few pages. The file is valid once {@link #finish} has returned.
 */
public final class BoltWriter {

    private static final byte[] NOTHING = new byte[0];

    private final FileChannel file;
    private final PageSequence pages;
    private final BucketTree buckets;
    private byte[] lastName = NOTHING;
    private byte[] lastKey = NOTHING;
    private @Nullable BucketTree bucket;

    /** @param file an empty file; the caller closes it */
    public BoltWriter(FileChannel file) {
        this.file = file;
        this.pages = new PageSequence(file);
        this.buckets = new BucketTree(pages);
    }

    /** Begins the next bucket. */
    public void bucket(String name) throws IOException {
        endBucket();
        lastName = ascending(lastName, name.getBytes(StandardCharsets.UTF_8));
        lastKey = NOTHING;
        bucket = new BucketTree(pages);
    }

    /** Adds the next entry to the current bucket. The arrays are retained until their page is written. */
    public void put(byte[] key, byte[] value) throws IOException {
        if (bucket == null) {
            throw new IllegalStateException("key without a bucket");
        }
        lastKey = ascending(lastKey, key);
        bucket.add(0, key, value);
    }

    private static byte[] ascending(byte[] before, byte[] next) {
        if (Arrays.compareUnsigned(before, next) >= 0) {
            throw new IllegalArgumentException("keys are not in ascending order");
        }
        return next;
    }

    private void endBucket() throws IOException {
        if (bucket != null) {
            ByteBuffer header = ByteBuffer.allocate(BoltLayout.BUCKET_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            buckets.add(BoltLayout.BUCKET, lastName, header.putLong(bucket.finish()).putLong(0).array());
            bucket = null;
        }
    }

    /** Writes the remaining pages and the meta pages, which makes the file a valid database. */
    public void finish() throws IOException {
        endBucket();
        long root = buckets.finish();
        pages.flush();
        // bbolt selects the meta page by the lowest bit of the transaction ID.
        for (long page = 0; page < BoltMeta.PAGES; page++) {
            ByteBuffer meta = new BoltMeta(BoltLayout.PAGE_BYTES, root, pages.next(), BoltMeta.PAGES + page)
                    .encode(page);
            while (meta.hasRemaining()) {
                file.write(meta, page * BoltLayout.PAGE_BYTES + meta.position());
            }
        }
    }
}
