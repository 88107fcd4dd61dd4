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
 * are sent through {@link NodeApi} without blocking.
 */
public final class NodeLoop {
    private static final Logger log = LoggerFactory.getLogger(NodeLoop.class);

    /** Capacity of the queue; producers block when it is full. */
    private static final int MAILBOX_MAX = 65_536;
    /** Writes of pods in flight; other pods wait. */
    public static final int POD_CALLS_MAX = 128;
    private static final int INPUTS_PER_STEP = 4_096;
    /** Nodes that begin to register in one step, so that the first of many do not wait for the last. */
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
     * Prepares nodes 0 to {@code nodes} - 1.
     *
     * @param nowMillis the steady clock that {@link #step} is given
     * @param nodes at most {@link NodeProfile#nodesMax}
     */
    public NodeLoop(NodeProfile profile, int nodes, NodeApi api, InstantSource clock, RandomGenerator random,
            long nowMillis) {
        this.api = api;
        this.profile = profile;
        this.wheel = new TimingWheel(nowMillis);
        ReferencedObjects objects = new ReferencedObjects(api, wheel);
        KubeletContext context = new KubeletContext(profile, api, wheel, clock, random, objects,
                new VolumeMounts(nodes, objects, wheel), podWrites, new CommandResults(api));
        this.kubelets = new Kubelet[nodes];
        for (int i = 0; i < nodes; i++) {
            kubelets[i] = new Kubelet(i, context);
        }
    }

    /** Tells a kubelet something. Waits while the mailbox is full; thread-safe. */
    public void submit(NodeInput input) {
        try {
            while (!failed && !mailbox.offer(input, 1, TimeUnit.SECONDS)) {
                // Producers are threads of the API client, and must not wait for a loop that has ended.
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Works until the thread is interrupted, or until an error outside of any kubelet makes the loop not live. */
    public void run(LongSupplier millis) {
        try {
            work(millis);
        } catch (RuntimeException | Error e) {
            failed = true;
            log.error("The simulated nodes have stopped and need a restart", e);
        }
    }

    /** False if the loop has ended with an error. Any thread. */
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
     * Takes in what has come and does what is due.
     *
     * @param nowMillis a steady clock
     * @return whether there is more to do at once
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

    /** How many nodes have been registered and have a lease. Any thread. */
    public int readyNodes() {
        return readyNodes;
    }

    /** How many pods are on the nodes. Any thread. */
    public int pods() {
        return pods;
    }

    /** How many writes of pods are in flight. Any thread. */
    public int podCalls() {
        return podWrites.calls();
    }

    /** How many pods have something to write and wait for their turn. Any thread. */
    public int podsWaiting() {
        return podWrites.length();
    }

    /** How many nodes there are to be. */
    public int nodes() {
        return kubelets.length;
    }
}
