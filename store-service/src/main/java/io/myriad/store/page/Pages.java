package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

import io.myriad.store.disk.DiskRoom;

/**
 * Reads and writes runs of pages. All data is verified before it is returned.
 *
 * <p>Writes to adjacent pages are combined into calls of up to {@value #BUFFER_BYTES} bytes. Reading is thread-safe,
 * but only the writing thread may read data that is not synced yet.
 */
final class Pages {

    /** Page size in bytes. */
    static final int PAGE_BYTES = 4096;

    private static final int BUFFER_BYTES = 1 << 20;
    /** Disk space is checked for this much growth at a time. */
    private static final int GROWTH_BYTES = 1 << 20;
    static final byte[] NOTHING = new byte[0];
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    private final PageDisk disk;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    /** File position of the buffer's first byte. */
    private long bufferOffset = -1;
    private DiskRoom room = DiskRoom.UNLIMITED;
    /** The length of the file when {@link #room} was set, and the length for which it has been checked. */
    private long initialBytes;
    private long allowedBytes = Long.MAX_VALUE;

    Pages(PageDisk disk) {
        this.disk = disk;
    }

    String name() {
        return disk.name();
    }

    static long offset(int page) {
        return (long) page * PAGE_BYTES;
    }

    static int checksum(ByteBuffer content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content.duplicate());
        return (int) checksum.getValue();
    }

    /** Reads and verifies a run. Returns an array-backed buffer with the content from 0 to its limit. */
    ByteBuffer read(Extent extent) throws IOException {
        return read(extent, NOTHING);
    }

    /** Reads and verifies a run, and appends the given bytes to its content. */
    ByteBuffer read(Extent extent, byte[] behind) throws IOException {
        return read(extent, behind, ByteBuffer.allocate(extent.bytes() + behind.length));
    }

    /**
     * Reads a run into the given array-backed buffer, or into a new one if that is too small, and appends the given
     * bytes.
     */
    ByteBuffer read(Extent extent, byte[] behind, ByteBuffer buffer) throws IOException {
        int length = extent.bytes() + behind.length;
        ByteBuffer content = buffer.capacity() >= length ? buffer.clear() : ByteBuffer.allocate(length);
        content.limit(extent.bytes());
        disk.read(content, offset(extent.page()));
        content.flip();
        if (content.limit() < extent.bytes()) {
            throw corrupt(extent.page(),
                    "file is truncated, read " + content.limit() + " of " + extent.bytes() + " bytes");
        }
        int checksum = checksum(content);
        if (checksum != extent.checksum()) {
            throw corrupt(extent.page(), String.format("checksum %08x of %d bytes, expected %08x", checksum,
                    extent.bytes(), extent.checksum()));
        }
        return content.limit(length).put(extent.bytes(), behind);
    }

    /** Reads bytes at a page without verifying them. The result is shorter than requested at the end of the file. */
    ByteBuffer readUnchecked(int page, int bytes) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(bytes);
        disk.read(content, offset(page));
        return content.flip();
    }

    CorruptPageException corrupt(int page, String what) {
        return new CorruptPageException(name(), page, what);
    }

    /** Checks for disk space before the file grows beyond a length, until {@link #growFreely}. */
    void growWithin(DiskRoom limit, long fileBytes) {
        room = limit;
        initialBytes = fileBytes;
        allowedBytes = fileBytes;
    }

    void growFreely() {
        allowedBytes = Long.MAX_VALUE;
    }

    private void allow(long fileBytes) throws IOException {
        long missing = fileBytes - disk.size();
        try {
            room.require(missing);
        } catch (IOException e) {
            throw new OutOfSpaceException(name(), fileBytes - initialBytes, e);
        }
        allowedBytes = fileBytes;
    }

    /** Writes the buffer, from 0 to its limit, to an allocated run and returns its extent. */
    Extent write(int page, ByteBuffer content, boolean values) throws IOException {
        Extent extent = new Extent(page, content.limit(), checksum(content), values);
        long offset = offset(page);
        long end = offset(page + extent.pages());
        if (end > allowedBytes) {
            allow(end + GROWTH_BYTES);
        }
        int padding = extent.pages() * PAGE_BYTES - content.limit();
        if (offset != bufferOffset + buffer.position() || content.limit() + padding > buffer.remaining()) {
            flush();
            bufferOffset = offset;
        }
        if (content.limit() + padding <= buffer.remaining()) {
            buffer.put(content).put(ZEROS, 0, padding);
        } else {
            disk.write(content, offset);
            disk.write(ByteBuffer.wrap(ZEROS, 0, padding), offset + extent.bytes());
        }
        return extent;
    }

    /** Writes one full page without buffering. */
    void writePage(int page, ByteBuffer content) throws IOException {
        disk.write(content, offset(page));
    }

    /** Flushes buffered writes so that they can be read. For the writing thread. */
    void flush() throws IOException {
        if (buffer.position() > 0) {
            disk.write(buffer.flip(), bufferOffset);
        }
        buffer.clear();
        bufferOffset = -1;
    }

    /** Flushes buffered writes and syncs them to disk. */
    void force() throws IOException {
        flush();
        disk.force();
    }

    /** Discards writes that were not flushed; nothing refers to them any more. */
    void discard() {
        buffer.clear();
        bufferOffset = -1;
    }
}
