package io.myriad.hollow.core;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that drives all simulated kubelets: passes them responses and changes, and fires their timers. Requests
 * are sent through {@link NodeApi} and {@link PodApi} without blocking.
 */
public final class NodeLoop {
    private static final Logger log = LoggerFactory.getLogger(NodeLoop.class);

    /** Capacity of the mailbox; producers block when it is full. */
    private static final int MAILBOX_MAX = 65_536;
    /** Maximum number of in-flight pod writes; further ones are queued. */
    public static final int POD_CALLS_MAX = 128;
    private static final int INPUTS_PER_STEP = 4_096;
    /** Maximum number of nodes that start registering per step, so that the first nodes do not wait for the last. */
    private static final int STARTS_PER_STEP = 256;

    private final ArrayBlockingQueue<NodeInput> mailbox = new ArrayBlockingQueue<>(MAILBOX_MAX);
    private final List<NodeInput> batch = new ArrayList<>(INPUTS_PER_STEP);
    private final NodeApi api;
    private final NodeProfile profile;
    private final TimingWheel wheel;
    private final PodWriteQueue podWrites = new PodWriteQueue(POD_CALLS_MAX);
    private final Kubelet[] kubelets;
    private int startedNodes;
    private volatile int readyNodes;
    private volatile int pods;
    private volatile boolean failed;

    /**
     * Creates the kubelets for nodes 0 to {@code nodes} - 1.
     *
     * @param nowMillis the current time on the monotonic clock that is passed to {@link #step}
     * @param nodes at most {@link NodeProfile#nodesMax}
     */
    public NodeLoop(NodeProfile profile, int nodes, NodeApi api, PodApi podApi, InstantSource clock,
            RandomGenerator random,
            long nowMillis) {
        this.api = api;
        this.profile = profile;
        this.wheel = new TimingWheel(nowMillis);
        ReferencedObjects objects = new ReferencedObjects(podApi, wheel);
        KubeletContext context = new KubeletContext(profile, podApi, wheel, clock, random, objects,
                new VolumeMounts(nodes, objects, wheel), podWrites, new CommandResults(podApi));
        this.kubelets = new Kubelet[nodes];
        for (int i = 0; i < nodes; i++) {
            kubelets[i] = new Kubelet(i, api, context);
        }
    }

    /** Enqueues a message for a kubelet. Blocks while the mailbox is full. Thread-safe. */
    public void submit(NodeInput input) {
        try {
            while (!failed && !mailbox.offer(input, 1, TimeUnit.SECONDS)) {
                // Producers are API client threads, which must not block on a loop that has failed.
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs until the thread is interrupted, or until an error outside any kubelet fails the liveness check. */
    public void run(LongSupplier millis) {
        try {
            work(millis);
        } catch (RuntimeException | Error e) {
            failed = true;
            log.error("The simulated nodes have stopped and need a restart", e);
        }
    }

    /** Returns false if the loop has stopped with an error. Thread-safe. */
    public boolean isLive() { return !failed; }

    private void work(LongSupplier millis) {
        api.watchNodes(name -> profile.number(name, kubelets.length));
        while (!Thread.currentThread().isInterrupted()) {
            boolean more = step(millis.getAsLong());
            try {
                NodeInput input = more ? null : mailbox.poll(TimingWheel.TICK_MILLIS, TimeUnit.MILLISECONDS);
                if (input != null) {
                    take(input);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Processes queued messages and fires due timers.
     *
     * @param nowMillis the current time on a monotonic clock
     * @return whether more work is ready
     */
    public boolean step(long nowMillis) {
        wheel.advance(nowMillis);
        int until = Math.min(startedNodes + STARTS_PER_STEP, kubelets.length);
        while (startedNodes < until) {
            Kubelet kubelet = kubelets[startedNodes++];
            try {
                kubelet.start();
            } catch (RuntimeException | Error e) {
                recover(kubelet, e);
            }
        }
        batch.clear();
        mailbox.drainTo(batch, INPUTS_PER_STEP);
        batch.forEach(this::take);
        return batch.size() == INPUTS_PER_STEP || startedNodes < kubelets.length;
    }

    private void take(NodeInput input) {
        Kubelet kubelet = kubelets[input.node()];
        boolean wasReady = kubelet.isReady();
        int hadPods = kubelet.pods();
        try {
            kubelet.handle(input);
        } catch (RuntimeException | Error e) {
            recover(kubelet, e);
        }
        readyNodes += (kubelet.isReady() ? 1 : 0) - (wasReady ? 1 : 0);
        pods += kubelet.pods() - hadPods;
    }

    private static void recover(Kubelet kubelet, Throwable error) {
        log.error("Unexpected error in the kubelet of {}", kubelet.name, error);
        kubelet.recover();
    }

    /** Returns the number of nodes that are registered and hold a lease. Thread-safe. */
    public int readyNodes() {
        return readyNodes;
    }

    /** Returns the number of pods on the nodes. Thread-safe. */
    public int pods() {
        return pods;
    }

    /** Returns the number of in-flight pod writes. Thread-safe. */
    public int podCalls() {
        return podWrites.calls();
    }

    /** Returns the number of pods with a queued write. Thread-safe. */
    public int podsWaiting() {
        return podWrites.length();
    }

    /** Returns the configured number of nodes. */
    public int nodes() {
        return kubelets.length;
    }
}
