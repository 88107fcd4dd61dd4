package io.myriad.hollow.shell;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

import io.myriad.hollow.program.Slot;

/** Time as the programs of a simulated container have it. */
public interface ProgramTime extends InstantSource {
    /** Stands for a time that never ends. */
    Duration FOR_EVER = Duration.ofDays(36_500);

    void sleep(Duration duration) throws InterruptedException;

    /** Real time, in which other programs use the slot of one that sleeps. */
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
