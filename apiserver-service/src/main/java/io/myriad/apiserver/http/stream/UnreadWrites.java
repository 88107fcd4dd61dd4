package io.myriad.apiserver.http.stream;

import java.util.concurrent.TimeUnit;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The writes of a channel that its client must read. The client is stalled if none of them completes within the timeout.
 * Confined to the channel's event loop, except for {@link #track}.
 */
public final class UnreadWrites {

    private final EventExecutor loop;
    private final long timeoutMillis;
    private final Runnable stalled;
    private int count;
    private boolean closed;
    private @Nullable Future<?> deadline;
    private @Nullable Runnable onRead;

    /** @param stalled drops the response */
    public UnreadWrites(EventExecutor loop, long timeoutMillis, Runnable stalled) {
        this.loop = loop;
        this.timeoutMillis = timeoutMillis;
        this.stalled = stalled;
    }

    /** Tracks a write that has been started. */
    public void add(Future<?> written) {
        if (!written.isDone()) {
            started();
            written.addListener(_ -> completed());
        }
    }

    /** Tracks a write that is about to start, and returns the callback to pass to it instead of {@code sent}. */
    Runnable track(Runnable sent) {
        if (loop.inEventLoop()) {
            started();
        } else {
            loop.execute(this::started);
        }
        return () -> {
            sent.run();
            completed();
        };
    }

    /** Runs an action once all writes have completed or failed. */
    public void whenRead(Runnable action) {
        if (count == 0) {
            action.run();
        } else {
            onRead = action;
        }
    }

    /** Called when the channel has closed. */
    public void close() {
        closed = true;
        restartDeadline();
    }

    private void started() {
        if (count++ == 0) {
            restartDeadline();
        }
    }

    private void completed() {
        count--;
        restartDeadline();
        Runnable action = onRead;
        if (count == 0 && action != null && !closed) {
            onRead = null;
            // In a task of its own, since the write may have completed in the middle of a flush.
            loop.execute(action);
        }
    }

    private void restartDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
        }
        deadline = count > 0 && !closed ? loop.schedule(stalled, timeoutMillis, TimeUnit.MILLISECONDS) : null;
    }
}
