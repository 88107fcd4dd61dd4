package io.myriad.interpreter.shell.process;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

import io.myriad.interpreter.limit.Slot;

/** The clock of a simulated container's programs, which is either real or virtual. */
public interface ProgramTime extends InstantSource {
    /** Represents an infinite duration. */
    Duration FOREVER = Duration.ofDays(36_500);

    void sleep(Duration duration) throws InterruptedException;

    /** Returns a real-time clock. A sleeping program releases its slot. */
    static ProgramTime of(InstantSource clock, Slot slot) {
        return new ProgramTime() {
            @Override
            public Instant instant() {
                return clock.instant();
            }

            @Override
            public void sleep(Duration duration) throws InterruptedException {
                slot.await(() -> {
                    Thread.sleep(duration);
                    return duration;
                });
            }
        };
    }
}
