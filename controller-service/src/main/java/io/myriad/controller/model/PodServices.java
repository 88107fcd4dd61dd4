package io.myriad.controller.model;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;

/**
 * Enqueues the Services affected by a pod change: those that select it now and those that did before.
 *
 * <p>While few pods change, Services are enqueued immediately, so that their endpoints are written before a Deployment
 * reports its pods as ready. During a burst, changes are batched for {@value #BATCH_MILLIS} ms, since each sync
 * rewrites all endpoints of a Service, and for {@value #ROLLOUT_MILLIS} ms while a large rollout lasts.
 */
public final class PodServices implements InformerHandler<Pod> {
    /** The batching delay during a burst. */
    public static final long BATCH_MILLIS = 100;
    /** More changes than this within one batch period count as a burst. */
    static final int BURST_CHANGES = 20;
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(BATCH_MILLIS);

    /** The batching delay while a large rollout lasts. */
    static final long ROLLOUT_MILLIS = 1_000;
    /** More changes than this within the previous rollout period count as a large rollout. */
    static final int ROLLOUT_CHANGES = 200;
    private static final long ROLLOUT_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Counts changes in consecutive periods. */
    private static final class Rate {
        private final long periodNanos;
        private long startNanos;
        int current;
        int previous;

        Rate(long periodNanos, long startNanos) {
            this.periodNanos = periodNanos;
            this.startNanos = startNanos;
        }

        void count(long now) {
            if (now - startNanos >= periodNanos) {
                previous = now - startNanos < 2 * periodNanos ? current : 0;
                startNanos = now;
                current = 0;
            }
            current++;
        }
    }

    private final Informer<Service> services;
    private final LongSupplier nanoTime;
    private final ObjLongConsumer<ObjectKey> wake;
    private final Rate burst;
    private final Rate rollout;
    private volatile long lastDelayMillis;

    /** @param wake receives Service keys, possibly repeatedly, with the delay in milliseconds */
    public PodServices(Informer<Service> services, LongSupplier nanoTime, ObjLongConsumer<ObjectKey> wake) {
        this.services = services;
        this.nanoTime = nanoTime;
        this.burst = new Rate(BATCH_NANOS, nanoTime.getAsLong());
        this.rollout = new Rate(ROLLOUT_PERIOD_NANOS, nanoTime.getAsLong());
        this.wake = wake;
    }

    @Override
    public void added(ObjectKey key, Pod now, boolean initial) {
        if (!initial && !now.addresses().isEmpty()) {
            wake(now);
        }
    }

    @Override
    public void updated(ObjectKey key, Pod before, Pod now) {
        boolean moved = !before.meta().labels().equals(now.meta().labels());
        if (moved && !before.addresses().isEmpty()) {
            wake(before);
        }
        boolean changed = moved || before.ready() != now.ready() || !before.addresses().equals(now.addresses())
                || before.meta().terminating() != now.meta().terminating() || before.finished() != now.finished()
                || !before.nodeName().equals(now.nodeName());
        if (changed && !(now.addresses().isEmpty() && before.addresses().isEmpty())) {
            wake(now);
        }
    }

    @Override
    public void deleted(ObjectKey key, Pod last) {
        if (!last.addresses().isEmpty()) {
            wake(last);
        }
    }

    private void wake(Pod pod) {
        for (Service service : services.selecting(ClusterInformers.SERVICES_BY_SELECTOR, pod.meta().namespace(),
                pod.meta().labels())) {
            wake.accept(service.meta().key(), nextDelayMillis());
        }
    }

    /** Counts a change and returns the delay for it. */
    long nextDelayMillis() {
        long now = nanoTime.getAsLong();
        burst.count(now);
        rollout.count(now);
        long delay = Math.max(burst.current, burst.previous) > BURST_CHANGES ? BATCH_MILLIS : 0;
        lastDelayMillis = rollout.previous > ROLLOUT_CHANGES ? ROLLOUT_MILLIS : delay;
        return lastDelayMillis;
    }

    /**
     * Returns the delay for a Service whose endpoints were written. The write is usually the controller's own, and an
     * immediate sync would write the next few pods and so defeat the batching. Thread-safe.
     */
    public long delayAfterWriteMillis() {
        return Math.max(BATCH_MILLIS, lastDelayMillis);
    }
}
