package io.myriad.importer.source;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import tools.jackson.databind.node.ObjectNode;

/** Passes objects on in their order on another thread, so that parsing and converting overlap. */
public final class BackgroundSink implements ObjectSink, AutoCloseable {
    private static final int BATCH_OBJECTS = 32;
    /** The limit on the batches that wait, since trees need much memory. */
    private static final int BATCHES_MAX = 8;

    private final ObjectSink target;
    private final ExecutorService thread = Executors
            .newSingleThreadExecutor(Thread.ofPlatform().name("import-converter").daemon().factory());
    private final Deque<CompletableFuture<Void>> submitted = new ArrayDeque<>();
    private List<Map.Entry<ObjectNode, String>> batch = new ArrayList<>();

    public BackgroundSink(ObjectSink target) {
        this.target = target;
    }

    /**
     * {@inheritDoc}
     *
     * @throws CancellationException if the calling thread has been interrupted
     */
    @Override
    public void accept(ObjectNode object, String place) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
        batch.add(Map.entry(object, place));
        if (batch.size() == BATCH_OBJECTS) {
            submit(BATCHES_MAX);
        }
    }

    /** Waits until the target has received all objects. */
    public void flush() {
        submit(0);
    }

    private void submit(int waitingMax) {
        List<Map.Entry<ObjectNode, String>> objects = batch;
        batch = new ArrayList<>();
        submitted.add(CompletableFuture
                .runAsync(() -> objects.forEach(object -> target.accept(object.getKey(), object.getValue())), thread));
        while (submitted.size() > waitingMax) {
            submitted.remove().join();
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
