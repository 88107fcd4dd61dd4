package io.myriad.controller.loop;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.wait.Backoff;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.QueueMetrics;
import io.myriad.control.queue.Reconciler;
import io.myriad.control.queue.Requeue;
import io.myriad.control.queue.WorkQueue;
import io.myriad.control.queue.Workers;
import io.myriad.controller.model.ClusterInformers;

/**
 * A work queue and its workers, as most controllers use them. The queue is recreated when this replica becomes the
 * leader.
 *
 * <p>It starts with the most recently enqueued keys, which the previous leader may not have processed. All other keys
 * follow at low priority, so a standby need not remember every change.
 *
 * <p>The workers pause while the server cannot read an object for one of the controller's informers. That cache misses
 * all changes, so decisions based on it could delete or duplicate objects.
 */
public final class ControlLoop<K> implements Controller {
    private static final Logger log = LoggerFactory.getLogger(ControlLoop.class);
    /** Maximum number of recent keys that a standby remembers. */
    private static final int LATEST_MAX = 1_000;
    /** How long a standby remembers a key; longer than a failover takes. */
    private static final long LATEST_NANOS = TimeUnit.SECONDS.toNanos(30);

    private record Latest<K>(K key, long nanos) {}

    private final String name;
    private final int workerCount;
    private final Backoff retry;
    private final Supplier<? extends Collection<K>> everything;
    private final Reconciler<K> reconciler;
    private final BiConsumer<K, Throwable> onDefect;
    private final ControllerContext context;
    private final QueueMetrics metrics;
    private final List<Informer<?>> dependencies = ClusterInformers.requested();
    private final AtomicBoolean paused = new AtomicBoolean();
    private final ArrayDeque<Latest<K>> latest = new ArrayDeque<>();
    private volatile @Nullable WorkQueue<K> queue;
    private @Nullable Workers<K> workers;
    private ToIntFunction<K> weigher = _ -> 1;

    /**
     * @param context the controller's context, whose name identifies the work queue in logs and metrics
     * @param workerCount the number of keys reconciled concurrently
     * @param everything supplies the initial keys
     */
    public ControlLoop(ControllerContext context, int workerCount, Supplier<? extends Collection<K>> everything,
            Reconciler<K> reconciler) {
        this(context, workerCount, WorkQueue.DEFAULT_BACKOFF, everything, reconciler, (key, failure) -> {});
    }

    /**
     * Creates a loop over an informer's objects. An unexpected reconcile error is recorded as an event on the object.
     */
    public static ControlLoop<ObjectKey> over(Informer<?> objects, ControllerContext context, int workerCount,
            Reconciler<ObjectKey> reconciler) {
        return over(objects, context, workerCount, WorkQueue.DEFAULT_BACKOFF, reconciler);
    }

    /** Creates a loop over an informer's objects with a custom retry backoff. */
    public static ControlLoop<ObjectKey> over(Informer<?> objects, ControllerContext context, int workerCount,
            Backoff retry,
            Reconciler<ObjectKey> reconciler) {
        return new ControlLoop<>(context, workerCount, retry, objects::keys, reconciler, objects::reportFailure);
    }

    private ControlLoop(ControllerContext context, int workerCount, Backoff retry,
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

    /** Sets how much a key adds to the {@linkplain Backlogs backlog} of its namespace. Call it before the start. */
    public synchronized ControlLoop<K> weighing(ToIntFunction<K> newWeigher) {
        weigher = newWeigher;
        return this;
    }

    @Override
    public String name() {
        return name;
    }

    /** Whether the workers are running, which is the case while this replica is the leader. */
    public boolean isRunning() {
        return queue != null;
    }

    /** Enqueues a key. A standby only remembers it. */
    public void enqueue(K key) {
        WorkQueue<K> current = queue;
        if (current != null) {
            current.add(key);
        } else {
            remember(key);
        }
    }

    /** Enqueues a key after a delay. A standby only remembers it. */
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

    /** Returns an event handler that enqueues the key of each changed object. */
    public static <T> InformerHandler<T> enqueueing(ControlLoop<ObjectKey> loop) {
        return InformerHandler.ofKey(loop::enqueue);
    }

    @Override
    public synchronized void start() {
        WorkQueue<K> started = new WorkQueue<>(name, WorkQueue.KEYS_MAX_DEFAULT, retry,
                context.nanoTime(), context.random(), metrics, context.backlogs(), weigher);
        metrics.watch(started);
        queue = started;
        long now = context.nanoTime().getAsLong();
        synchronized (latest) {
            latest.stream().filter(last -> now - last.nanos <= LATEST_NANOS).forEach(last -> started.add(last.key));
            latest.clear();
        }
        workers = Workers.start(started, workerCount, this::reconcileWhenReadable, onDefect);
        context.afterStart().execute(() -> everything.get().forEach(started::addWithLowPriority));
    }

    private Requeue reconcileWhenReadable(K key) throws InterruptedException {
        for (Informer<?> informer : dependencies) {
            if (!informer.readable().isDone()) {
                pauseFor(informer);
                return Requeue.RETRY;
            }
        }
        return reconciler.reconcile(key);
    }

    private void pauseFor(Informer<?> informer) throws InterruptedException {
        if (paused.compareAndSet(false, true)) {
            log.warn("{} pauses until all {} are readable", name, informer.resource().groupResource());
        }
        try {
            informer.readable().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            paused.set(false);
        }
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
