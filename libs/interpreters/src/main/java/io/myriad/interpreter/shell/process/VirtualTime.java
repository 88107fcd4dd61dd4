package io.myriad.interpreter.shell.process;

import java.time.Duration;
import java.time.Instant;

/** A clock that advances only when the program sleeps, which takes no real time. Not thread-safe. */
public final class VirtualTime implements ProgramTime {
    private final Instant end;
    private Instant now;

    public VirtualTime(Instant start) {
        this.now = start;
        this.end = start.plus(FOREVER);
    }

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public void sleep(Duration duration) {
        if (!now.plus(duration).isBefore(end)) {
            throw new HaltException(HaltException.Reason.NEVER_ENDS);
        }
        now = now.plus(duration);
    }
}
