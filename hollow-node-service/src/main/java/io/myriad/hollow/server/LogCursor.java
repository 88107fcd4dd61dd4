package io.myriad.hollow.server;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * A client's read position in a log. Lines are computed on demand, so nothing is buffered for a slow client. Not
 * thread-safe.
 */
final class LogCursor {
    /** The target size of one read. */
    static final int CHUNK_BYTES = 64 << 10;
    private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSSX ")
            .withZone(ZoneOffset.UTC);

    private final boolean timestamps;
    private ContainerLog log;
    private long next;
    private long bytesLeft;

    LogCursor(ContainerLog log, LogOptions options, Instant now) {
        this.log = log;
        this.timestamps = options.timestamps();
        this.bytesLeft = options.empty() ? 0 : options.limitBytes() < 0 ? Long.MAX_VALUE : options.limitBytes();
        long lines = log.lines(now);
        Instant since = options.since();
        long wanted = options.tailLines() < 0 ? ContainerLog.LINES_MAX : options.tailLines();
        this.next = Math.max(Math.max(0, lines - Math.min(wanted, ContainerLog.LINES_MAX)),
                since == null ? 0 : Math.min(lines, log.firstSince(since)));
    }

    ContainerLog log() {
        return log;
    }

    /** Switches to a log with newer information about the container's run. */
    void update(ContainerLog now) {
        log = now;
    }

    /** Returns the next available lines, about {@link #CHUNK_BYTES} at most; empty if there are none. */
    byte[] read(Instant now) {
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        for (long lines = log.lines(now); next < lines && bytesLeft > 0 && chunk.size() < CHUNK_BYTES; next++) {
            byte[] line = ((timestamps ? TIMESTAMP.format(log.timeOf(next)) : "") + log.text(next) + "\n")
                    .getBytes(StandardCharsets.UTF_8);
            int taken = (int) Math.min(bytesLeft, line.length);
            chunk.write(line, 0, taken);
            bytesLeft -= taken;
        }
        return chunk.toByteArray();
    }

    /** Whether the end of the log has been reached and no more lines will be written. */
    boolean isAtEnd(Instant now) {
        return bytesLeft == 0 || log.run().finished() != null && next >= log.lines(now);
    }
}
