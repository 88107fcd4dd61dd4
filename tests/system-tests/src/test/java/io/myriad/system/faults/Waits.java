package io.myriad.system.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Waits on the clock of a history. A violation in the history ends each wait, since it would only obscure the cause. */
final class Waits {
    /** The time within which a cluster must recover. */
    static final Duration RECOVERY = Duration.ofMinutes(1);

    private static final int POLL_MILLIS = 400;
    private static final int VIOLATIONS_SHOWN = 8;

    /** Returns if its condition holds, and otherwise throws the reason. */
    interface Condition {
        void require() throws IOException, InterruptedException;
    }

    private final History history;
    private volatile long resetBegan = Long.MAX_VALUE;

    Waits(History history) {
        this.history = history;
    }

    /** Returns the time by which a recovery that begins now must be complete. */
    long deadline() {
        return history.now() + RECOVERY.toNanos();
    }

    void until(String description, Condition condition) throws InterruptedException {
        until(description, deadline(), condition);
    }

    void until(String description, long deadline, Condition condition) throws InterruptedException {
        while (true) {
            boolean last = history.now() > deadline;
            check();
            try {
                condition.require();
                history.note("reached: " + description);
                return;
            } catch (IOException e) {
                if (last) {
                    throw new AssertionError("not in time: " + description + ": " + e, e);
                }
            }
            history.pace(POLL_MILLIS);
        }
    }

    static void require(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw new IOException(problem);
        }
    }

    /** From now on, operations have no defined result. */
    void beginReset() {
        resetBegan = Math.min(resetBegan, history.now());
    }

    void endReset(long kept, boolean exact) {
        history.add(time -> new Event.Reset(resetBegan, time, kept, exact));
        resetBegan = Long.MAX_VALUE;
    }

    /** Throws if the history has a violation. */
    void check() {
        long now = Math.min(history.now(), resetBegan);
        fail(Checks.violations(history.events().stream().filter(event -> event.time() < now).toList(), now));
    }

    static void fail(List<String> violations) {
        if (!violations.isEmpty()) {
            Stream<String> shown = violations.stream().limit(VIOLATIONS_SHOWN);
            throw new AssertionError(String.join("\n", shown.toList()));
        }
    }
}
