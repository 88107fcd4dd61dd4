package io.myriad.interpreter.shell.process;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Signals to the container's process 1. Linux delivers only those for which that process has a handler, and a shell
 * runs a trap only between commands or in {@code wait}. Not thread-safe.
 */
public final class Signals {
    static final String TERM = "TERM";
    public static final String EXIT = "EXIT";
    /** Later periods are treated like the last one. */
    private static final int PERIODS_MAX = 64;
    private static final Map<String, String> NAMES = Map.of("0", EXIT, "1", "HUP", "2", "INT", "3", "QUIT", "9", "KILL",
            "15", TERM);

    /**
     * How a process blocks.
     *
     * @param trap the commands that SIGTERM would run, or null if there is no trap
     * @param length the time after which the shell regains control; zero if a signal interrupts the wait
     */
    public record Wait(@Nullable String trap, Duration length) {}

    /**
     * A period in which process 1 blocks in the same way, once or repeatedly.
     *
     * @param number the number of its first wait, for {@link #terminateAt}
     */
    public record Period(Instant from, long number, Wait blocking) {}

    /** The shell that is process 1, if that is a shell. */
    private @Nullable ShellProcess init;
    private boolean exitsOnTerm;
    private Runnable terminateContainer = () -> {};
    private final List<Period> periods = new ArrayList<>();
    private final boolean recordsPeriods;
    private long waits;
    private long terminateAt = -1;
    private @Nullable String pending;

    Signals(boolean recordsPeriods) {
        this.recordsPeriods = recordsPeriods;
    }

    /** Returns the name of a signal that is given by number or name, with or without the prefix SIG. */
    public static String name(String signal) {
        String upper = signal.toUpperCase(Locale.ROOT);
        return NAMES.getOrDefault(upper, upper.startsWith("SIG") ? upper.substring(3) : upper);
    }

    /** Makes a shell process 1. */
    public void setInit(ShellProcess shell) { init = shell; }

    /** Whether a shell is process 1. */
    @SuppressWarnings("ReferenceEquality") // subshells are copies of the shell
    public boolean isInit(ShellProcess shell) {
        return shell == init;
    }

    /** Notes that process 1 is a program that exits with 0 on SIGTERM. */
    public void exitOnTerm() {
        exitsOnTerm = true;
    }

    public boolean exitsOnTerm() {
        return exitsOnTerm;
    }

    /** Sets the receiver of SIGTERM for a process 1 that is not part of this run. */
    public void onTerminate(Runnable receiver) {
        terminateContainer = receiver;
    }

    /** Arranges for SIGTERM to arrive at the start of the wait with this number. */
    public void terminateAt(long number) {
        terminateAt = number;
    }

    /** Notes that the foreground process is about to block. Returns whether a signal is waiting for its trap. */
    public boolean blocks(Instant now, Duration length, boolean interruptible) {
        String trap = init == null ? null : init.trap(TERM);
        Wait wait = new Wait(trap, interruptible || trap == null ? Duration.ZERO : length);
        if (recordsPeriods && periods.size() < PERIODS_MAX
                && (periods.isEmpty() || !periods.getLast().blocking.equals(wait))) {
            periods.add(new Period(now, waits, wait));
        }
        if (waits++ == terminateAt) {
            send(TERM);
        }
        return pending != null;
    }

    public List<Period> periods() {
        return periods;
    }

    /** Sends a signal to process 1. */
    void send(String signal) {
        if (init == null) {
            if (signal.equals(TERM)) {
                terminateContainer.run();
            }
            return;
        }
        String trap = init.trap(signal);
        if (trap != null && !trap.isEmpty()) {
            pending = trap;
        }
    }

    /** Returns the trap that a shell must run now, if any. */
    public @Nullable String take(ShellProcess shell) {
        String trap = isInit(shell) ? pending : null;
        if (trap != null) {
            pending = null;
        }
        return trap;
    }
}
