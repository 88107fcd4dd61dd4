package io.myriad.hollow.server;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.myriad.api.value.GoDuration;
import io.myriad.interpreter.shell.process.LogLine;

/**
 * The log of one run of a container, computed on demand. It contains the text of the pod's log annotation, or the
 * output of the container's command if that is known. Otherwise it has a line for the start,
 * one every few seconds, and one for the exit.
 */
final class ContainerLog {
    /** The interval between generated lines. */
    static final Duration INTERVAL = Duration.ofSeconds(5);
    /** Older lines are dropped, which simulates the kubelet's log rotation. */
    static final int LINES_MAX = 10_000;

    /** The memory overhead per stored line. */
    static final int LINE_BYTES = 96;

    private final String container;
    private final List<LogLine> written;
    private final boolean generated;
    private final ContainerRun run;

    /** @param written the container's output; empty to generate the default lines */
    ContainerLog(String container, List<LogLine> written, ContainerRun run) {
        this(container, written, written.isEmpty(), run);
    }

    private ContainerLog(String container, List<LogLine> written, boolean generated, ContainerRun run) {
        this.generated = generated;
        this.container = container;
        this.written = written;
        this.run = run;
    }

    /** Returns the log of a command that an attached client drives, whose lines grow. */
    static ContainerLog ofSession(String container, List<LogLine> written, ContainerRun run) {
        return new ContainerLog(container, written, false, run);
    }

    /** Returns the log of a container that could not start. */
    static ContainerLog empty(String container, ContainerRun run) {
        return new ContainerLog(container, List.of(), false, run);
    }

    /** Returns the retained memory in bytes. */
    long bytes() {
        return written.stream().mapToLong(line -> LINE_BYTES + line.text().length()).sum();
    }

    /** Returns the number of output lines older than the given time. */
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

    /** Returns this log with updated information about the run. */
    ContainerLog of(ContainerRun now) {
        return new ContainerLog(container, written, generated, now);
    }

    ContainerRun run() {
        return run;
    }

    /** Returns the number of lines written up to now. */
    long lines(Instant now) {
        Instant finished = run.finished();
        if (!generated) {
            // The times in a pod's status are truncated to seconds.
            return writtenBefore(finished == null ? now.plusNanos(1) : finished.plusSeconds(1));
        }
        return 1 + ticks(finished == null ? now : finished) + (finished == null ? 0 : 1);
    }

    /** Returns the number of complete intervals between the start of the run and the given time. */
    private long ticks(Instant time) {
        return Math.max(0, Duration.between(run.started(), time).dividedBy(INTERVAL));
    }

    /** Returns the index of the first line written at or after the given time. */
    long firstSince(Instant time) {
        if (!time.isAfter(run.started())) {
            return 0;
        }
        if (!generated) {
            return writtenBefore(time);
        }
        Instant finished = run.finished();
        if (finished != null && time.isAfter(finished)) {
            return Long.MAX_VALUE;
        }
        long whole = ticks(time);
        return whole + (run.started().plus(INTERVAL.multipliedBy(whole)).isBefore(time) ? 1 : 0);
    }

    /** Returns a line's timestamp. */
    Instant timeOf(long line) {
        if (!generated) {
            return written.get((int) line).time().plusNanos(line);
        }
        Instant finished = run.finished();
        return finished != null && isLast(line) ? finished : run.started().plus(INTERVAL.multipliedBy(line));
    }

    /** Returns a line without its line terminator. */
    String text(long line) {
        if (!generated) {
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
