package io.myriad.apiserver.http.call;

import java.util.concurrent.atomic.AtomicLongArray;

/** The time that a request has spent in each stage. Thread-safe. */
public final class Stages {
    /** The timed stages. The rest of a request's time is processing, and sending its response. */
    public enum Stage {
        AUTHENTICATION,
        /** The waits for the write gate, a turn, seats and memory. */
        QUEUE,
        AUTHORIZATION,
        WEBHOOKS,
        STORE
    }

    private static final int COUNT = Stage.values().length;

    private final AtomicLongArray nanos = new AtomicLongArray(COUNT);

    @SuppressWarnings("EnumOrdinal") // every request has an instance, so it is kept small
    public void add(Stage stage, long spentNanos) {
        nanos.addAndGet(stage.ordinal(), spentNanos);
    }

    @SuppressWarnings("EnumOrdinal")
    public long nanos(Stage stage) {
        return nanos.get(stage.ordinal());
    }
}
