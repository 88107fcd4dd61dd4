package io.myriad.hollow.server;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

import io.myriad.interpreter.limit.MemoryPool;
import io.myriad.interpreter.shell.process.LogLine;

/** The part of a container's log that its command writes after a client has attached to its stdin. Thread-safe. */
final class SessionLog implements AutoCloseable {
    /** Output beyond this size is not logged. */
    private static final int BYTES_MAX = 256 << 10;

    private final MemoryPool.Account memory;
    private final List<LogLine> lines = new ArrayList<>();
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private int bytes;

    SessionLog(MemoryPool.Account memory) {
        this.memory = memory;
    }

    synchronized void write(Instant now, byte[] written, int offset, int length) {
        for (int i = offset; i < offset + length && bytes < BYTES_MAX; i++) {
            bytes++;
            if (written[i] == '\n') {
                endLine(now);
            } else {
                line.write(written[i]);
            }
        }
    }

    /** Logs an unterminated last line. */
    synchronized void flush(Instant now) {
        if (line.size() > 0) {
            endLine(now);
        }
    }

    private void endLine(Instant now) {
        if (memory.reserve(ContainerLog.LINE_BYTES + (long) line.size())) {
            lines.add(new LogLine(now, line.toString(StandardCharsets.UTF_8)));
        }
        line.reset();
    }

    /** Returns a view of the given lines followed by those of this log, which grows with it. */
    List<LogLine> after(List<LogLine> earlier) {
        return new AbstractList<>() {
            @Override
            public LogLine get(int index) {
                synchronized (SessionLog.this) {
                    return index < earlier.size() ? earlier.get(index) : lines.get(index - earlier.size());
                }
            }

            @Override
            public int size() {
                synchronized (SessionLog.this) {
                    return earlier.size() + lines.size();
                }
            }
        };
    }

    @Override
    public void close() {
        memory.close();
    }
}
