package io.myriad.hollow.server;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.myriad.api.value.GoDuration;
import io.myriad.hollow.shell.CommandRun;

/**
 * The log of one run of a container, computed when it is read. It is what the pod's annotation says, or what the container's
 * command prints if that is {@linkplain CommandRun known}. Other containers write a line when they start, one every few
 * seconds, and one when they end.
 */
final class ContainerLog {
    /** Between two lines of a running container. */
    static final Duration INTERVAL = Duration.ofSeconds(5);
    /** Older lines are gone, as where a kubelet rotates the files. */
    static final int LINES_MAX = 10_000;

    /** The memory of a written line besides its characters. */
    private static final int LINE_BYTES = 96;

    private final String container;
    private final List<CommandRun.Line> written;
    private final ContainerRun run;

    /** @param written what the container writes; empty for the usual lines */
    ContainerLog(String container, List<CommandRun.Line> written, ContainerRun run) {
        this.container = container;
        this.written = written;
        this.run = run;
    }

    /** The memory that it retains. */
    long bytes() {
        return written.stream().mapToLong(line -> LINE_BYTES + line.text().length()).sum();
    }

    /** How many of the written lines are older than a time. */
    private int writtenBefore(Instant time) {
        int low = 0;
        int high = written.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (written.get(middle).time().isBefore(time)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The log of the same container when more is known of its run. */
    ContainerLog of(ContainerRun now) {
        return new ContainerLog(container, written, now);
    }

    ContainerRun run() {
        return run;
    }

    /** How many lines have been written by now. */
    long lines(Instant now) {
        Instant finished = run.finished();
        if (!written.isEmpty()) {
            Instant end = finished == null ? now : finished;
            return writtenBefore(end.plusNanos(1));
        }
        return 1 + ticks(finished == null ? now : finished) + (finished == null ? 0 : 1);
    }

    /** How many intervals of the run are over at a time. */
    private long ticks(Instant time) {
        return Math.max(0, Duration.between(run.started(), time).dividedBy(INTERVAL));
    }

    /** The first line that was not written before a time. */
    long firstSince(Instant time) {
        if (!time.isAfter(run.started())) {
            return 0;
        }
        if (!written.isEmpty()) {
            return writtenBefore(time);
        }
        Instant finished = run.finished();
        if (finished != null && time.isAfter(finished)) {
            return Long.MAX_VALUE;
        }
        long whole = ticks(time);
        return whole + (run.started().plus(INTERVAL.multipliedBy(whole)).isBefore(time) ? 1 : 0);
    }

    /** When a line was written. */
    Instant timeOf(long line) {
        if (!written.isEmpty()) {
            return written.get((int) line).time().plusNanos(line);
        }
        Instant finished = run.finished();
        return finished != null && isLast(line) ? finished : run.started().plus(INTERVAL.multipliedBy(line));
    }

    /** A line without its end. */
    String text(long line) {
        if (!written.isEmpty()) {
            return written.get((int) line).text();
        }
        if (line == 0) {
            return "container " + container + " started";
        }
        return isLast(line)
                ? "container " + container + " exited with code " + run.exitCode()
                : "container " + container + " has been running for "
                        + GoDuration.format(INTERVAL.multipliedBy(line).toNanos());
    }

    private boolean isLast(long line) {
        Instant finished = run.finished();
        return finished != null && line == ticks(finished) + 1;
    }
}
