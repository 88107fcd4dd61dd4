package io.myriad.store.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;

/**
 * A temporary file that is written once and then read, and takes little space: it is stored as compressed parts, each of
 * which is deleted when all its bytes have been released.
 */
public final class CompressedParts implements ByteSource {

    static final int PART_BYTES = 4 << 20;
    /** The limit for one read, whose result is on the heap. */
    private static final int MAX_READ_BYTES = 512 << 20;
    private static final int LEVEL = 1;

    private final Path directory;
    private final DiskRoom room;
    /** The last part, which is incomplete and only in memory. */
    private final ByteBuffer last = ByteBuffer.allocate(PART_BYTES);
    private int storedParts;
    private int[] releasedBytes = new int[0];
    private int cachedPart = -1;
    private byte[] cached = new byte[0];

    /** Begins an empty file in an existing directory. */
    public CompressedParts(Path directory, DiskRoom room) {
        this.directory = directory;
        this.room = room;
    }

    /** Appends the remaining bytes of a buffer. */
    public void append(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            int count = Math.min(bytes.remaining(), last.remaining());
            last.put(bytes.slice(bytes.position(), count));
            bytes.position(bytes.position() + count);
            if (!last.hasRemaining()) {
                store(Zstd.compress(last.array(), LEVEL));
                last.clear();
            }
        }
    }

    private void store(byte[] compressed) throws IOException {
        room.require(compressed.length);
        try (OutputStream file = Channels.newOutputStream(OwnerOnly.open(path(storedParts),
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)))) {
            file.write(compressed);
        }
        storedParts++;
    }

    private Path path(int part) {
        return directory.resolve(part + ".zst");
    }

    @Override
    public long size() {
        return (long) storedParts * PART_BYTES + last.position();
    }

    @Override
    public ByteBuffer read(long offset, int bytes) throws IOException {
        Objects.checkFromIndexSize(offset, bytes, size());
        if (bytes > MAX_READ_BYTES) {
            throw new IOException("cannot read " + bytes + " bytes at once, the limit is " + MAX_READ_BYTES);
        }
        ByteBuffer result = ByteBuffer.allocate(bytes);
        while (result.hasRemaining()) {
            long at = offset + result.position();
            int start = (int) (at % PART_BYTES);
            result.put(content((int) (at / PART_BYTES)), start, Math.min(result.remaining(), PART_BYTES - start));
        }
        return result.flip().asReadOnlyBuffer();
    }

    private byte[] content(int part) throws IOException {
        if (part == storedParts) {
            return last.array();
        }
        if (part != cachedPart) {
            try {
                cached = Zstd.decompress(Files.readAllBytes(path(part)), PART_BYTES);
            } catch (ZstdException e) {
                throw new IOException(path(part) + " is corrupt: " + e.getMessage(), e);
            }
            cachedPart = part;
        }
        return cached;
    }

    @Override
    public void release(long offset, int bytes) throws IOException {
        if (releasedBytes.length < storedParts) {
            releasedBytes = Arrays.copyOf(releasedBytes, storedParts);
        }
        long end = Math.min(offset + bytes, (long) storedParts * PART_BYTES);
        for (long at = offset; at < end;) {
            int part = (int) (at / PART_BYTES);
            int count = (int) Math.min(end - at, PART_BYTES - at % PART_BYTES);
            at += count;
            releasedBytes[part] += count;
            if (releasedBytes[part] == PART_BYTES) {
                Files.delete(path(part));
            }
        }
    }

    /** Deletes the remaining parts. */
    public void delete() throws IOException {
        for (int part = 0; part < storedParts; part++) {
            Files.deleteIfExists(path(part));
        }
    }
}
