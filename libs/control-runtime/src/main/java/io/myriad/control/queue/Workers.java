package io.myriad.control.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.Futures;
import io.myriad.control.client.TransportException;

/**
 * Virtual threads that take keys from a work queue and reconcile them. When stopped, they take no more keys, may finish
 * their current one within a grace period, and are interrupted after it.
 */
public final class Workers<K> {
    private static final Logger log = LoggerFactory.getLogger(Workers.class);

    private final WorkQueue<K> queue;
    private final Reconciler<K> reconciler;
    private final BiConsumer<K, Throwable> onDefect;
    private final List<Thread> threads = new ArrayList<>();
    private final List<CompletableFuture<Void>> exits = new ArrayList<>();
    private volatile boolean stopping;

    private Workers(WorkQueue<K> queue, Reconciler<K> reconciler, BiConsumer<K, Throwable> onDefect) {
        this.onDefect = onDefect;
        this.queue = queue;
        this.reconciler = reconciler;
    }

    /** Starts {@code count} workers on a queue, and its spare ones. */
    public static <K> Workers<K> start(WorkQueue<K> queue, int count, Reconciler<K> reconciler) {
        return start(queue, count, reconciler, (key, failure) -> {});
    }

    /**
     * Starts workers with a listener for keys whose reconciliation throws anything other than an API error. Such keys
     * are retried too.
     */
    public static <K> Workers<K> start(WorkQueue<K> queue, int count, Reconciler<K> reconciler,
            BiConsumer<K, Throwable> onDefect) {
        Workers<K> workers = new Workers<>(queue, reconciler, onDefect);
        int total = count + queue.setWorkers(count);
        for (int i = 0; i < total; i++) {
            CompletableFuture<Void> exit = new CompletableFuture<>();
            workers.exits.add(exit);
            workers.threads.add(Thread.ofVirtual().name(queue.name() + "-" + i).start(() -> {
                try {
                    workers.run();
                } finally {
                    exit.complete(null);
                }
            }));
        }
        return workers;
    }

    /**
     * Closes the queue and stops the workers.
     *
     * @param graceMillis how long in-progress work may take before it is interrupted
     * @return a future that completes when all workers have exited
     */
    public CompletableFuture<Void> stop(long graceMillis) {
        stopping = true;
        queue.close();
        CompletableFuture<Void> all = CompletableFuture.allOf(exits.toArray(CompletableFuture[]::new));
        CompletableFuture.delayedExecutor(graceMillis, TimeUnit.MILLISECONDS).execute(() -> {
            if (!all.isDone()) {
                threads.forEach(Thread::interrupt);
            }
        });
        return all;
    }

    private void run() {
        try {
            for (K key = queue.take(); key != null; key = queue.take()) {
                work(key);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // interrupted by stop()
        }
    }

    private void work(K key) throws InterruptedException {
        try {
            Requeue requeue = reconciler.reconcile(key);
            if (requeue.rateLimited()) {
                queue.retry(key);
                return;
            }
            log.debug("{}: synced {}", queue.name(), key);
            queue.forget(key);
            if (requeue.delayMillis() > 0) {
                queue.addAfter(key, requeue.delayMillis());
            }
        } catch (RuntimeException | Error e) {
            queue.retry(key);
            report(key, Futures.cause(e));
        } finally {
            queue.done(key);
        }
    }

    private void report(K key, Throwable failure) {
        if (!(failure instanceof StatusException || failure instanceof TransportException)) {
            log.error("{}: unexpected error while syncing {}, retrying", queue.name(), key, failure);
            onDefect.accept(key, failure);
        } else if (stopping || failure instanceof TransportException.NotLeader
                || (failure instanceof StatusException refused && refused.status().reason() == StatusReason.CONFLICT)) {
            log.debug("{}: failed to sync {}: {}", queue.name(), key, failure.getMessage());
        } else {
            log.warn("{}: failed to sync {}, retrying: {}", queue.name(), key, failure.getMessage());
        }
    }
}
