package io.myriad.store.bolt;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Writes a database as a stream: buckets ordered by name, entries ordered by key (unsigned bytes). It needs memory for
 * only a few pages. The first two pages name the last one, so the content is added twice: to {@link #measure} it, for
 * which the lengths of its values suffice, and to {@link #write} it.
 */
public final class BoltWriter {

    private static final byte[] NOTHING = new byte[0];

    private final boolean measuring;
    private final PageSequence pages;
    private final BucketTree buckets;
    private byte[] lastName = NOTHING;
    private byte[] lastKey = NOTHING;
    private @Nullable BucketTree bucket;

    /** The content of a database, which must be the same each time. */
    @FunctionalInterface
    public interface Content {
        void addTo(BoltWriter writer) throws IOException;
    }

    /** The number of a database's root page, and the number of its pages. */
    public record Measurement(long root, long pages) {
        /** Returns the length of the database. */
        public long bytes() {
            return pages * BoltLayout.PAGE_BYTES;
        }
    }

    private BoltWriter(@Nullable OutputStream target) {
        this.measuring = target == null;
        this.pages = new PageSequence(target);
        this.buckets = new BucketTree(pages);
    }

    /** Lays a database out without writing it. */
    public static Measurement measure(Content content) throws IOException {
        return new BoltWriter(null).add(content);
    }

    /** Writes a database that has been measured. The caller closes the target. */
    public static void write(Content content, Measurement measured, OutputStream target) throws IOException {
        // bbolt selects the meta page by the lowest bit of the transaction ID.
        for (long page = 0; page < BoltMeta.PAGES; page++) {
            target.write(new BoltMeta(BoltLayout.PAGE_BYTES, measured.root, measured.pages, BoltMeta.PAGES + page)
                    .encode(page).array());
        }
        if (!new BoltWriter(target).add(content).equals(measured)) {
            throw new IllegalStateException("the content of the database has changed since it was measured");
        }
    }

    /** Measures a database and writes it to a file. */
    public static void write(Content content, Path file) throws IOException {
        try (OutputStream target = new BufferedOutputStream(Files.newOutputStream(file))) {
            write(content, measure(content), target);
        }
    }

    private Measurement add(Content content) throws IOException {
        content.addTo(this);
        endBucket();
        return new Measurement(buckets.finish(), pages.next());
    }

    /** Whether {@link #putLength} can take the place of {@link #put}. */
    public boolean isMeasuring() {
        return measuring;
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
        add(key, value, value.length);
    }

    /** Counts the next entry of the current bucket. Only while the database is measured. */
    public void putLength(byte[] key, int valueBytes) throws IOException {
        if (!measuring) {
            throw new IllegalStateException("key without a value");
        }
        add(key, NOTHING, valueBytes);
    }

    private void add(byte[] key, byte[] value, int valueBytes) throws IOException {
        if (bucket == null) {
            throw new IllegalStateException("key without a bucket");
        }
        lastKey = ascending(lastKey, key);
        bucket.add(new BoltPage.Element(0, key, value, valueBytes));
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
            header.putLong(bucket.finish()).putLong(0);
            buckets.add(new BoltPage.Element(BoltLayout.BUCKET, lastName, header.array(), header.capacity()));
            bucket = null;
        }
    }
}
