package io.myriad.hollow.server;

import io.myriad.interpreter.limit.MemoryPool;
import io.myriad.interpreter.shell.file.Volume;

/** The files that sessions have written to one container or volume. Thread-safe. */
final class WrittenFiles implements AutoCloseable {
    /** The limit on the files of one container, and on those of each volume. */
    static final long BYTES_MAX = 32 << 20;

    private final MemoryPool.Account memory;
    private volatile Volume volume;

    WrittenFiles(MemoryPool.Account memory) {
        this.memory = memory;
        this.volume = new Volume(bytes -> memory.bytes() + bytes <= BYTES_MAX && memory.reserve(bytes));
    }

    Volume volume() {
        return volume;
    }

    /** Frees the files. Later writes fail. */
    @Override
    public void close() {
        memory.close();
        volume = new Volume(bytes -> false);
    }
}
