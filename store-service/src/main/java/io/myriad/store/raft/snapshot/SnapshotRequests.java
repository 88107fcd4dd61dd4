package io.myriad.store.raft.snapshot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Queues requests for snapshots. JRaft rejects a request while it writes a snapshot, which lacks the entries applied
 * since it began. Requests that arrive meanwhile wait and share the next snapshot. Thread-safe.
 */
public final class SnapshotRequests {
    private final Consumer<Runnable> writer;
    private List<Runnable> waiting = new ArrayList<>();
    private final Queue<Consumer<Runnable>> pauses = new ArrayDeque<>();
    private boolean writing;

    /** @param writer starts a snapshot and runs the given callback when it has ended */
    public SnapshotRequests(Consumer<Runnable> writer) {
        this.writer = writer;
    }

    /** @param done runs after a snapshot that was started after this call */
    public void add(Runnable done) {
        synchronized (this) {
            if (writing) {
                waiting.add(done);
                return;
            }
            writing = true;
        }
        write(List.of(done));
    }

    /** @param paused is called when no snapshot is being written; none starts until it runs the given callback */
    public void pause(Consumer<Runnable> paused) {
        synchronized (this) {
            if (writing) {
                pauses.add(paused);
                return;
            }
            writing = true;
        }
        paused.accept(this::writeNext);
    }

    private void write(List<Runnable> requests) {
        writer.accept(() -> {
            try {
                requests.forEach(Runnable::run);
            } finally {
                writeNext();
            }
        });
    }

    private void writeNext() {
        next().run();
    }

    private synchronized Runnable next() {
        Consumer<Runnable> paused = pauses.poll();
        if (paused != null) {
            return () -> paused.accept(this::writeNext);
        }
        List<Runnable> requests = waiting;
        waiting = new ArrayList<>();
        writing = !requests.isEmpty();
        return writing ? () -> write(requests) : () -> {};
    }
}
