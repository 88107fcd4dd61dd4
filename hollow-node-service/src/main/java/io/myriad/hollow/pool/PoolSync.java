package io.myriad.hollow.pool;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.wait.Backoff;

/**
 * Applies the pools to a cluster once after the simulator has started, with retries. Later changes to Nodes and
 * ResourceSlices are the user's, and are left alone. After a restore of the store, it labels the Nodes that no pool has.
 */
public final class PoolSync implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PoolSync.class);
    /** Maximum number of in-flight requests. */
    public static final int CALLS_MAX = 16;
    private static final Backoff RETRIES = new Backoff(100, 30_000);
    /** The failures that are not logged: API servers may still be starting, and conflicts are routine. */
    private static final int QUIET_RETRIES = 4;
    private static final long REGISTRATION_POLL_MILLIS = 50;
    /** The devices of registered Nodes are published after this many polls, even if other Nodes are missing. */
    private static final int REGISTRATION_POLLS_MAX = 100;
    /** The simulator may get the ownership record, but not watch it. */
    private static final long RESTORE_POLL_MILLIS = 3_000;

    private final PoolReconciler reconciler;
    private final BooleanSupplier registered;
    private final Thread thread = Thread.ofVirtual().name("node-pools").unstarted(this::run);
    private boolean nodesApplied;
    private boolean ownershipRecorded;
    private volatile boolean settled;

    /** @param registered whether all Nodes of this process are registered */
    public PoolSync(PoolReconciler reconciler, BooleanSupplier registered) {
        this.reconciler = reconciler;
        this.registered = registered;
    }

    public void start() {
        reconciler.sizeWarnings().forEach(warning -> log.warn("Implausible size: {}", warning));
        thread.start();
    }

    /**
     * Whether the pools are applied, or the API server refuses the rest. A refusal, as by an admission policy, is logged
     * and retried, but must not keep the simulator from becoming ready.
     */
    public boolean isSettled() { return settled; }

    private void run() {
        try {
            for (int retries = 0; !attempt(retries); retries++) {
                Thread.sleep(RETRIES.delayMillis(retries));
            }
            settled = true;
            while (ownershipRecorded) {
                Thread.sleep(RESTORE_POLL_MILLIS);
                retainRestoredNodes();
            }
        } catch (InterruptedException e) {
            // The simulator is stopping.
        }
    }

    private void retainRestoredNodes() throws InterruptedException {
        boolean restored = false;
        try {
            restored = reconciler.isRestored();
            if (restored) {
                apply(reconciler.retentions());
                ownershipRecorded = reconciler.recordOwnership();
            }
        } catch (RuntimeException e) {
            // A failed poll is not logged, since the nodes' own requests report an unavailable API server.
            if (restored && !Thread.currentThread().isInterrupted()) {
                log.warn("Failed to label the retained Nodes, and will retry: {}", e.getMessage());
            }
        }
    }

    private boolean attempt(int retries) throws InterruptedException {
        try {
            try {
                if (!nodesApplied) {
                    boolean owner = reconciler.isOwner();
                    apply(reconciler.nodeChanges(owner));
                    ownershipRecorded = owner || reconciler.recordOwnership();
                    nodesApplied = true;
                }
            } catch (StatusException e) {
                // One Node that cannot be changed must not leave the others without their devices.
                publishDevices();
                throw e;
            }
            publishDevices();
            return true;
        } catch (RuntimeException e) {
            if (retries >= QUIET_RETRIES && !Thread.currentThread().isInterrupted()) {
                log.warn("Failed to apply the node pools, and will retry: {}", e.getMessage());
                settled |= e instanceof StatusException status
                        && List.of(400, 403, 404, 422).contains(status.status().code());
            }
            return false;
        }
    }

    private void publishDevices() throws InterruptedException {
        boolean complete;
        do {
            for (int polls = 0; !isPublishable() && polls < REGISTRATION_POLLS_MAX; polls++) {
                Thread.sleep(REGISTRATION_POLL_MILLIS);
            }
            complete = isPublishable();
            apply(reconciler.sliceChanges());
        } while (!complete);
    }

    private boolean isPublishable() { return !reconciler.hasDevices() || registered.getAsBoolean(); }

    /** Makes all changes, and then throws the first failure. */
    private static void apply(List<Runnable> changes) throws InterruptedException {
        List<Callable<Object>> tasks = changes.stream()
                .map(change -> Executors.callable(() -> unlessGone(change))).toList();
        try (ExecutorService executor = Executors.newFixedThreadPool(CALLS_MAX, Thread.ofVirtual().factory())) {
            for (Future<Object> result : executor.invokeAll(tasks)) {
                result.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        }
    }

    /** Runs requests for an object that another client may have deleted. */
    static void unlessGone(Runnable request) {
        try {
            request.run();
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
