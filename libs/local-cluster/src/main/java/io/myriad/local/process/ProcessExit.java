package io.myriad.local.process;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * An exit of a supervised process, as the supervisor recorded it in {@code deaths.tsv}.
 *
 * @param time when it exited
 * @param name the process's name
 * @param pid its PID
 * @param ran how long it ran
 * @param cause the exit code or signal, or the reason for a requested restart
 * @param backoff how long the supervisor waited before restarting it
 * @param lastLine the last line of its log, or empty
 */
public record ProcessExit(Instant time, String name, long pid, Duration ran, String cause, Duration backoff,
        String lastLine) {
    private static final int FIELDS = 7;

    /** Whether the exit was unexpected. The supervisor backs off only in that case. */
    public boolean isFailure() {
        return !backoff.isZero();
    }

    /**
     * Parses a line of {@code deaths.tsv}. Returns empty for an incomplete line, as the last one may be while it is
     * written.
     */
    static Optional<ProcessExit> parse(String line) {
        String[] fields = line.split("\t", FIELDS);
        if (fields.length < FIELDS) {
            return Optional.empty();
        }
        try {
            return Optional.of(new ProcessExit(Instant.parse(fields[0]), fields[1], Long.parseLong(fields[2]),
                    Duration.ofSeconds(Long.parseLong(fields[3])), fields[4],
                    Duration.ofMillis(Long.parseLong(fields[5])), fields[6]));
        } catch (DateTimeParseException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
