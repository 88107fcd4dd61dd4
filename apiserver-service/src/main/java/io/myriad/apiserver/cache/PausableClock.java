package io.myriad.apiserver.cache;

import java.util.function.LongSupplier;

/** Nanoseconds that do not pass while it is paused. One thread pauses and resumes it; any may read it. */
final class PausableClock implements LongSupplier {
    /** @param nanos the time itself while paused, otherwise how far it is behind the source */
    private record State(boolean paused, long nanos) {}

    private final LongSupplier source;
    private volatile State state = new State(false, 0);

    PausableClock(LongSupplier source) {
        this.source = source;
    }

    @Override
    public long getAsLong() {
        State now = state;
        return now.paused ? now.nanos : source.getAsLong() - now.nanos;
    }

    void pause() {
        state = new State(true, getAsLong());
    }

    void resume() {
        long paused = getAsLong();
        state = new State(false, source.getAsLong() - paused);
    }
}
