package io.myriad.local.client;

import java.io.IOException;
import java.time.Duration;

import io.myriad.files.FileErrors;
import io.myriad.terminal.UserError;

/** Waits for a condition that can only be polled. */
public final class Polling {
    /** A poll may start a process, which takes processor time from the services that it waits for. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private Polling() {}

    /** A condition. An exception means that it does not hold yet. */
    public interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    /**
     * Returns when the condition holds.
     *
     * @param problem what is wrong while it does not hold
     * @throws UserError with the problem and the last exception's message, after the limit
     */
    public static void until(String problem, Duration limit, Condition condition) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        for (long pauseMillis = FIRST_PAUSE.toMillis();; pauseMillis = Math.min(pauseMillis * 3 / 2,
                LONGEST_PAUSE.toMillis())) {
            String cause = "";
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (IOException e) {
                cause = " (" + FileErrors.describe(e) + ")";
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new UserError(problem + " after " + limit.toSeconds() + " s" + cause
                        + "; 'myriad debug collect' gathers the logs, and --wait raises the limit");
            }
            Thread.sleep(pauseMillis);
        }
    }
}
