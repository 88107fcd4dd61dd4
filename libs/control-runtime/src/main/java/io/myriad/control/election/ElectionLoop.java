package io.myriad.control.election;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;

/**
 * Runs a {@link LeaderElector} on a dedicated thread and watches the Lease, so that a released lease is acquired
 * immediately.
 */
public final class ElectionLoop implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ElectionLoop.class);

    private final LeaderElector elector;
    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition change = lock.newCondition();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private boolean changed;

    private ElectionLoop(LeaderElector elector, LongSupplier nanoTime) {
        this.elector = elector;
        this.nanoTime = nanoTime;
    }

    /**
     * Starts the election on a platform thread, so that a starved virtual thread scheduler cannot cause the loss of the
     * lease.
     */
    public static ElectionLoop start(String name, LeaderElector elector, LongSupplier nanoTime) {
        ElectionLoop loop = new ElectionLoop(elector, nanoTime);
        Thread.ofPlatform().daemon().name("election-" + name).start(loop::run);
        return loop;
    }

    /** Returns the spec of the informer for one Lease, as used by {@link #watch}. */
    public static InformerSpec<LeaseRecord> lease(String namespace, String name) {
        return InformerSpec.<LeaseRecord>of(Resources.LEASES,
                object -> ApiLeaseStore.read(object.tree())).in(namespace)
                .select(Selection.fields("metadata.name=" + name));
    }

    /** Watches the Lease with the given factory, which should use the election's dedicated client. */
    public ElectionLoop watch(InformerFactory informers, String namespace, String name) {
        Informer<LeaseRecord> leases = informers.informer(lease(namespace, name));
        leases.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, LeaseRecord now, boolean initial) {
                observe(now);
            }

            @Override
            public void updated(ObjectKey key, LeaseRecord before, LeaseRecord now) {
                observe(now);
            }
        });
        informers.start();
        return this;
    }

    private void observe(LeaseRecord record) {
        elector.observe(record);
        wake();
    }

    private void wake() {
        lock.lock();
        try {
            changed = true;
            change.signal();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        CompletableFuture<Void> awaited = elector.workersGone();
        try {
            while (elector.state() != LeaderElector.State.STOPPED) {
                long waitNanos = step();
                if (elector.workersGone() != awaited) {
                    awaited = elector.workersGone();
                    awaited.whenComplete((done, error) -> wake());
                }
                lock.lock();
                try {
                    // Do not wait once stopped: without a server, no watch event would ever end the wait.
                    if (!changed && waitNanos > 0 && elector.state() != LeaderElector.State.STOPPED) {
                        change.awaitNanos(waitNanos);
                    }
                    changed = false;
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ended.complete(null);
        }
    }

    private long step() {
        try {
            return elector.step(nanoTime.getAsLong());
        } catch (RuntimeException | Error e) {
            log.error("Leader election failed, giving up leadership", e);
            elector.resign();
            return 0;
        }
    }

    /** Returns a future that completes when the loop has ended, after {@link #resign} or an unexpected failure. */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /** Requests a handover of leadership. The future completes once the lease is released, or if it was not held. */
    public CompletableFuture<Void> resign() {
        elector.resign();
        wake();
        return ended;
    }

    /** Resigns and waits for the loop to end. */
    @Override
    public void close() {
        resign().join();
    }
}
