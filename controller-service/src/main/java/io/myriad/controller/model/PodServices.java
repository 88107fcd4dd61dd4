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
 * reports its pods as ready. During a burst, changes are batched for {@value #BATCH_MILLIS} ms, since each sync rewrites
 * all endpoints of a Service.
 */
public final class PodServices implements InformerHandler<Pod> {
    /** The batching delay during a burst. */
    public static final long BATCH_MILLIS = 100;
    /** More changes than this within one batch period count as a burst. */
    static final int BURST_CHANGES = 20;
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(BATCH_MILLIS);

    private final Informer<Service> services;
    private final LongSupplier nanoTime;
    private final ObjLongConsumer<ObjectKey> wake;
    private long windowNanos;
    private int changes;
    private boolean afterBurst;

    /** @param wake receives Service keys, possibly repeatedly, with the delay in milliseconds */
    public PodServices(Informer<Service> services, LongSupplier nanoTime, ObjLongConsumer<ObjectKey> wake) {
        this.services = services;
        this.nanoTime = nanoTime;
        this.windowNanos = nanoTime.getAsLong();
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
        if (now - windowNanos >= BATCH_NANOS) {
            afterBurst = changes > BURST_CHANGES && now - windowNanos < 2 * BATCH_NANOS;
            windowNanos = now;
            changes = 0;
        }
        return ++changes > BURST_CHANGES || afterBurst ? BATCH_MILLIS : 0;
    }
}
