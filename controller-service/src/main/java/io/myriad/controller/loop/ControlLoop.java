package io.myriad.controller.loop;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.QueueMetrics;
import io.myriad.control.queue.Reconciler;
import io.myriad.control.queue.WorkQueue;
import io.myriad.control.queue.Workers;

/**
 * A work queue with its workers, as most controllers have it. It is created anew when this replica becomes the leader.
 *
 * <p>It starts with the keys that needed work last, since the leader before may not have got to them. All other keys follow with
 * low priority, so that a standby need not remember every change.
 */
public final class ControlLoop<K> implements Controller {
    /** How many keys a standby remembers. */
    private static final int LATEST_MAX = 1_000;
    /** How long it remembers them: longer than a cluster is without a leader. */
    private static final long LATEST_NANOS = TimeUnit.SECONDS.toNanos(30);

    private record Latest<K>(K key, long nanos) {}

    private final String name;
    private final int workerCount;
    private final WorkQueue.Retry retry;
    private final Supplier<? extends Collection<K>> everything;
    private final Reconciler<K> reconciler;
    private final BiConsumer<K, Throwable> onDefect;
    private final ControllerContext context;
    private final QueueMetrics metrics;
    private final ArrayDeque<Latest<K>> latest = new ArrayDeque<>();
    private volatile @Nullable WorkQueue<K> queue;
    private @Nullable Workers<K> workers;

    /**
     * @param context the context, whose name the work queue gets in logs and metrics
     * @param workerCount how many keys are reconciled at a time
     * @param everything the keys to begin with
     */
    public ControlLoop(ControllerContext context, int workerCount, Supplier<? extends Collection<K>> everything,
            Reconciler<K> reconciler) {
        this(context, workerCount, WorkQueue.Retry.DEFAULT, everything, reconciler, (key, failure) -> {});
    }

    /** A loop over the objects of an informer. One whose reconciliation fails unexpectedly gets an event. */
    public static ControlLoop<ObjectKey> over(Informer<?> objects, ControllerContext context, int workerCount,
            Reconciler<ObjectKey> reconciler) {
        return over(objects, context, workerCount, WorkQueue.Retry.DEFAULT, reconciler);
    }

    /** The same with its own delays after failures. */
    public static ControlLoop<ObjectKey> over(Informer<?> objects, ControllerContext context, int workerCount,
            WorkQueue.Retry retry,
            Reconciler<ObjectKey> reconciler) {
        return new ControlLoop<>(context, workerCount, retry, objects::keys, reconciler, objects::reportFailure);
    }

    private ControlLoop(ControllerContext context, int workerCount, WorkQueue.Retry retry,
            Supplier<? extends Collection<K>> everything, Reconciler<K> reconciler, BiConsumer<K, Throwable> onDefect) {
        this.onDefect = onDefect;
        this.name = context.name();
        this.workerCount = workerCount;
        this.retry = retry;
        this.everything = everything;
        this.reconciler = reconciler;
        this.context = context;
        this.metrics = new QueueMetrics(name, context.registry());
    }

    @Override
    public String name() {
        return name;
    }

    /** Whether this replica leads, and works. */
    public boolean isRunning() { return queue != null; }

    /** The key needs work. */
    public void enqueue(K key) {
        WorkQueue<K> current = queue;
        if (current != null) {
            current.add(key);
        } else {
            remember(key);
        }
    }

    /** The key needs work after a while. */
    public void enqueueAfter(K key, long delayMillis) {
        WorkQueue<K> current = queue;
        if (current != null) {
            current.addAfter(key, delayMillis);
        } else {
            remember(key);
        }
    }

    private void remember(K key) {
        synchronized (latest) {
            if (latest.size() == LATEST_MAX) {
                latest.remove();
            }
            latest.add(new Latest<>(key, context.nanoTime().getAsLong()));
        }
    }

    /** A handler that puts each changed object's key into the loop's queue. */
    public static <T> InformerHandler<T> enqueueing(ControlLoop<ObjectKey> loop) {
        return InformerHandler.ofKey(loop::enqueue);
    }

    @Override
    public synchronized void start() {
        WorkQueue<K> started = new WorkQueue<>(name, WorkQueue.KEYS_MAX_DEFAULT, retry,
                context.nanoTime(), context.random(), metrics);
        metrics.watch(started);
        queue = started;
        long now = context.nanoTime().getAsLong();
        synchronized (latest) {
            latest.stream().filter(last -> now - last.nanos <= LATEST_NANOS).forEach(last -> started.add(last.key));
            latest.clear();
        }
        workers = Workers.start(started, workerCount, reconciler, onDefect);
        context.afterStart().execute(() -> everything.get().forEach(started::addWithLowPriority));
    }

    @Override
    public synchronized CompletableFuture<Void> stop(long graceMillis) {
        Workers<K> running = workers;
        queue = null;
        workers = null;
        metrics.watch(null);
        return running == null ? CompletableFuture.completedFuture(null) : running.stop(graceMillis);
    }
}
