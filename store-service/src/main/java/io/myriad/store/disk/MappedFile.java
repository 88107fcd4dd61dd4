package io.myriad.store.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file that is mapped into memory. It must not be truncated while it is open. */
public final class MappedFile implements ByteSource, AutoCloseable {

    private final Arena arena = Arena.ofShared();
    private final MemorySegment content;

    public MappedFile(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            content = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
        } catch (IOException | RuntimeException e) {
            arena.close();
            throw e;
        }
    }

    @Override
    public long size() {
        return content.byteSize();
    }

    @Override
    public ByteBuffer read(long offset, int bytes) {
        return content.asSlice(offset, bytes).asByteBuffer();
    }

    @Override
    public void close() {
        arena.close();
    }
}
