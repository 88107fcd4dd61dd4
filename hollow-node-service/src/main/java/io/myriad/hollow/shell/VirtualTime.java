package io.myriad.hollow.shell;

import java.time.Duration;
import java.time.Instant;

/** A clock that advances only when the program sleeps, which takes no real time. Not thread-safe. */
final class VirtualTime implements ProgramTime {
    private final Instant end;
    private Instant now;

    VirtualTime(Instant start) {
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
