package io.myriad.apiserver.cache;

import java.util.function.LongSupplier;

/** A nanosecond clock that can be paused. One thread pauses and resumes it; any thread may read it. */
final class PausableClock implements LongSupplier {
    /** @param nanos the frozen time while paused, otherwise the offset from the source clock */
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
