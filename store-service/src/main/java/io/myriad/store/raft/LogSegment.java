package io.myriad.store.raft;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.zip.CRC32C;

import io.myriad.store.disk.DamagedDataException;
import io.myriad.store.disk.DurableFile;
import io.myriad.store.disk.OwnerOnly;

/**
 * A log file: a header, then frames, then preallocated zeros, so that syncing a frame does not change the file size.
 *
 * <p>A frame is the unit of one fsync: magic, kind (with a checksum of kind and length in its upper three bytes),
 * length and checksum of the payload, payload, padding to eight bytes. The last frame may be torn if the machine
 * stopped during the write. It was never acknowledged, so the log ends before it. As in etcd, a torn frame is
 * recognized by a sector that is still zero, because disks write whole sectors. Any other damage happened later, to
 * data that may have been acknowledged, and is an error.
 *
 * <p>The length has its own checksum, so that a damaged one cannot point into the trailing zeros.
 *
 * <p>Lost frames are detected too. A file that ends without its zeros was truncated. A segment that has a successor
 * has a seal among the zeros, so a sealed segment cannot be the last one.
 */
final class LogSegment implements AutoCloseable {

    static final byte BEGIN = 0;
    static final byte ENTRIES = 1;
    static final byte TRUNCATE = 2;

    static final int HEADER_BYTES = 24;
    static final int FRAME_HEADER_BYTES = 16;
    private static final long FILE_MAGIC = 0x4D59524C4F470001L;
    private static final int FRAME_MAGIC = 0x4D46524D;
    /** Follows the first eight zeros. Read as a frame's length it is negative, so no torn frame looks like it. */
    private static final long SEAL = 0xFF4D5345414C0001L;
    private static final int SECTOR_BYTES = 512;
    /** Size of each preallocation of zeros. The frame that triggers it is delayed by about half a millisecond. */
    private static final int PREALLOCATE_BYTES = 256 << 10;
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(PREALLOCATE_BYTES).asReadOnlyBuffer();

    private final Path path;
    private final FileChannel channel;
    private final long number;
    private final long nextIndex;
    private long end = HEADER_BYTES;
    private long allocated;
    private boolean sealed;

    private LogSegment(Path path, FileChannel channel, long number, long nextIndex) {
        this.path = path;
        this.channel = channel;
        this.number = number;
        this.nextIndex = nextIndex;
    }

    /** Receives the frames of a segment in order, preceded by a {@link #BEGIN} frame with the segment's first index. */
    @FunctionalInterface
    interface FrameReader {
        /**
         * Receives a frame. {@code payloadOffset} is the payload's offset in the file. The payload is valid only during
         * the call.
         */
        void frame(byte kind, ByteBuffer payload, long payloadOffset) throws IOException;
    }

    /** Creates a segment whose first entry will have the index {@code nextIndex}, unless the log is truncated first. */
    static LogSegment create(Path directory, long number, long nextIndex) throws IOException {
        Path path = directory.resolve(String.format("%016x.log", number));
        Path temporary = DurableFile.temporaryPath(path);
        FileChannel channel = OwnerOnly.open(temporary, Set.of(StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.READ, StandardOpenOption.WRITE));
        LogSegment segment = new LogSegment(path, channel, number, nextIndex);
        try {
            ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).putLong(FILE_MAGIC).putLong(number).putLong(nextIndex)
                    .flip();
            segment.allocated = HEADER_BYTES;
            writeFully(channel, header, 0);
            segment.allocate(0);
            DurableFile.publish(path);
            return segment;
        } catch (IOException e) {
            channel.close();
            Files.deleteIfExists(temporary);
            throw e;
        }
    }

    /** Opens a segment and passes its frames to the reader. */
    static LogSegment open(Path path, boolean last, FrameReader reader) throws IOException {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try (Arena arena = Arena.ofConfined()) {
            ByteBuffer content = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena).asByteBuffer();
            if (content.remaining() < HEADER_BYTES || content.getLong(0) != FILE_MAGIC) {
                throw new DamagedDataException(path + " is not a log file, or has an unsupported version");
            }
            LogSegment segment = new LogSegment(path, channel, content.getLong(8), content.getLong(16));
            segment.allocated = content.limit();
            reader.frame(BEGIN, content.slice(16, Long.BYTES), 16);
            segment.end = segment.readFrames(content, last, reader);
            return segment;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private long readFrames(ByteBuffer content, boolean last, FrameReader reader) throws IOException {
        int at = HEADER_BYTES;
        // Zeros are allocated at the end of a frame, and later frames may fill them exactly.
        boolean mayBeFull = false;
        while (isFrame(content, at)) {
            mayBeFull |= at + PREALLOCATE_BYTES == content.limit();
            int length = content.getInt(at + 8);
            reader.frame((byte) content.getInt(at + 4), content.slice(at + FRAME_HEADER_BYTES, length),
                    at + FRAME_HEADER_BYTES);
            at += frameSize(length);
        }
        for (int next = at + 8; next + FRAME_HEADER_BYTES <= content.limit(); next += 8) {
            if (content.getInt(next) == FRAME_MAGIC && isFrame(content, next)) {
                throw new DamagedDataException(
                        path + " is corrupt at byte " + at + ": valid data follows at byte " + next);
            }
        }
        boolean full = mayBeFull && at == content.limit();
        if (!full && at + Long.BYTES > content.limit()) {
            throw new DamagedDataException(path + " is truncated at byte " + content.limit());
        }
        boolean nothing = full || content.getLong(at) == 0;
        sealed = nothing && at + 2 * Long.BYTES <= content.limit() && content.getLong(at + Long.BYTES) == SEAL;
        if (!last && !nothing) {
            throw new DamagedDataException(path + " is corrupt at byte " + at + " and is not the last log file");
        }
        if (!nothing && !isTorn(content, at)) {
            throw new DamagedDataException(path + " is corrupt at byte " + at);
        }
        return at;
    }

    /** Whether the frame at an offset is a torn write, that is, one of its sectors is still zero. */
    private static boolean isTorn(ByteBuffer content, int at) {
        if (content.getInt(at) != FRAME_MAGIC || at + FRAME_HEADER_BYTES > content.limit()) {
            return false;
        }
        if (content.getLong(at + 8) == 0) {
            return true; // the sector ended in the middle of the header
        }
        int length = content.getInt(at + 8);
        // Verify the length first: a corrupt, larger one would reach into the zeros after the frame and look like a
        // torn write.
        if (length < 0 || length > content.limit() - at - FRAME_HEADER_BYTES
                || content.getInt(at + 4) != checkedKind((byte) content.getInt(at + 4), length)) {
            return false;
        }
        int end = at + FRAME_HEADER_BYTES + length;
        for (int from = at; from < end;) {
            int to = Math.min(end, (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
            if (isZero(content, from, to)) {
                return true;
            }
            from = to;
        }
        return false;
    }

    private static boolean isZero(ByteBuffer content, int from, int to) {
        for (int at = from; at < to; at++) {
            if (content.get(at) != 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isFrame(ByteBuffer content, int at) {
        if (at + FRAME_HEADER_BYTES > content.limit() || content.getInt(at) != FRAME_MAGIC) {
            return false;
        }
        int length = content.getInt(at + 8);
        return length >= 0 && length <= content.limit() - at - FRAME_HEADER_BYTES
                && checksum(content.getInt(at + 4), content.slice(at + FRAME_HEADER_BYTES, length)) == content
                        .getInt(at + 12);
    }

    private static int checkedKind(byte kind, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(ByteBuffer.allocate(Integer.BYTES).putInt(length).flip());
        checksum.update(kind);
        return (int) checksum.getValue() << 8 | kind;
    }

    private static int checksum(int kind, ByteBuffer payload) {
        CRC32C checksum = new CRC32C();
        checksum.update(kind);
        checksum.update(payload);
        return (int) checksum.getValue();
    }

    static int frameSize(int payloadLength) {
        return (FRAME_HEADER_BYTES + payloadLength + 7) & ~7;
    }

    /**
     * Appends a frame and returns the file offset of its payload. It is not durable before {@link #force}.
     *
     * @param frame space for the frame header followed by the payload, from 0 to the buffer's limit
     */
    long append(byte kind, ByteBuffer frame) throws IOException {
        int length = frame.limit() - FRAME_HEADER_BYTES;
        int size = frameSize(length);
        int checksum = checksum(kind, frame.slice(FRAME_HEADER_BYTES, length));
        frame.putInt(0, FRAME_MAGIC).putInt(4, checkedKind(kind, length)).putInt(8, length).putInt(12, checksum);
        if (end + size > allocated) {
            allocate(size);
        }
        frame.position(0);
        writeFully(channel, frame, end);
        long payload = end + FRAME_HEADER_BYTES;
        end += size;
        return payload;
    }

    private void allocate(int needed) throws IOException {
        long target = Math.max(end + needed, allocated) + PREALLOCATE_BYTES;
        // The space of the frame itself stays a hole, which reads as zeros too, or a large one would be written twice.
        writeFully(channel, ZEROS.duplicate(), target - PREALLOCATE_BYTES);
        channel.force(true);
        allocated = target;
    }

    /** Discards the data after the last valid frame, so that it cannot be read as a frame later. */
    void clearTail() throws IOException {
        // Zeros first: a file that ended with its last frame would count as truncated.
        allocated = end;
        allocate(0);
        channel.truncate(allocated);
    }

    /** Records durably that a later segment exists. No frame may be appended afterwards. */
    void seal() throws IOException {
        if (!sealed) {
            writeFully(channel, ByteBuffer.allocate(Long.BYTES).putLong(0, SEAL), end + Long.BYTES);
            force();
            sealed = true;
        }
    }

    boolean isSealed() { return sealed; }

    void force() throws IOException {
        channel.force(false);
    }

    ByteBuffer read(long offset, int length) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(length);
        while (target.hasRemaining()) {
            if (channel.read(target, offset + target.position()) < 0) {
                throw new IOException(path + " ends before byte " + (offset + length));
            }
        }
        return target.flip();
    }

    private static void writeFully(FileChannel channel, ByteBuffer source, long offset) throws IOException {
        long at = offset;
        while (source.hasRemaining()) {
            at += channel.write(source, at);
        }
    }

    long number() {
        return number;
    }

    long nextIndex() {
        return nextIndex;
    }

    long end() {
        return end;
    }

    /** Removes the segment from the log; returns the renamed file to delete. */
    Path retire() throws IOException {
        channel.close();
        return Files.move(path, path.resolveSibling(path.getFileName() + UnusedSegments.SUFFIX));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
