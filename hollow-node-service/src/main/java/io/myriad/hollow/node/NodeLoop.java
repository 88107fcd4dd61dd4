package io.myriad.hollow.node;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.hollow.api.NodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.api.PodApi;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.Shard;
import io.myriad.hollow.network.SimulatedNetwork;
import io.myriad.hollow.pod.KubeletContext;
import io.myriad.hollow.time.TimingWheel;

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
    /** The same limit in Kubemark mode, where it only bounds the memory: each node sends one write at a time. */
    private static final int KUBEMARK_POD_CALLS_MAX = 32_768;
    private static final int INPUTS_PER_STEP = 4_096;
    /** The longest wait for a message. It bounds the search for the next timer. */
    private static final long IDLE_MILLIS_MAX = 1_000;

    private final ArrayBlockingQueue<NodeInput> mailbox = new ArrayBlockingQueue<>(MAILBOX_MAX);
    /** The responses for Leases, which overtake the mailbox. Each kubelet has at most one such request in flight. */
    private final Queue<NodeInput> leaseResponses = new ConcurrentLinkedQueue<>();
    private final List<NodeInput> batch = new ArrayList<>(INPUTS_PER_STEP);
    private final NodeApi api;
    private final Shard shard;
    private final TimingWheel wheel;
    private final KubeletContext context;
    private final SimulatedNetwork network;
    private final Kubelets kubelets;
    private volatile boolean failed;
    /** Whether the loop waits for longer than a tick, so that only its mailbox wakes it in time. */
    private volatile boolean idle;

    /**
     * Creates the loop.
     *
     * @param registrations the Nodes to create unless they exist, including those of other shards
     * @param nowMillis the current time on the monotonic clock that is passed to {@link #step}
     */
    public NodeLoop(NodeProfile profile, Shard shard, List<NodeRegistration> registrations, NodeApi api, PodApi podApi,
            InstantSource clock, RandomGenerator random, long nowMillis) {
        this.api = api;
        this.shard = shard;
        this.wheel = new TimingWheel(nowMillis);
        this.network = new SimulatedNetwork(profile.kubeletPort());
        this.context = KubeletContext.of(profile, podApi, wheel, clock, random,
                profile.kubemark() ? KUBEMARK_POD_CALLS_MAX : POD_CALLS_MAX);
        this.kubelets = new Kubelets(registrations, shard, context, api, network);
    }

    /** Returns the nodes that the loop currently simulates. */
    public SimulatedNetwork network() {
        return network;
    }

    /** Enqueues a message for a kubelet. Blocks while the mailbox is full. Thread-safe. */
    public void submit(NodeInput input) {
        if (input instanceof NodeInput.LeaseWritten) {
            leaseResponses.add(input); // handled at the next tick
            if (idle) {
                var _ = mailbox.offer(new NodeInput.WakeUp());
            }
            return;
        }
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
        api.watchNodes(shard);
        while (!Thread.currentThread().isInterrupted()) {
            boolean more = step(millis.getAsLong());
            try {
                NodeInput input = more ? null : awaitInput(millis.getAsLong());
                if (input != null) {
                    wheel.advance(millis.getAsLong());
                    kubelets.handle(input);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for a message until the next timer, so that an idle loop does not wake at each tick. */
    private @Nullable NodeInput awaitInput(long nowMillis) throws InterruptedException {
        long millis = wheel.millis() + wheel.idleMillis(IDLE_MILLIS_MAX) - nowMillis;
        idle = millis > TimingWheel.TICK_MILLIS;
        try {
            return mailbox.poll(idle && leaseResponses.isEmpty() ? millis : TimingWheel.TICK_MILLIS,
                    TimeUnit.MILLISECONDS);
        } finally {
            idle = false;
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
        for (int left = leaseResponses.size(); left > 0; left--) {
            kubelets.handle(leaseResponses.remove());
        }
        batch.clear();
        mailbox.drainTo(batch, INPUTS_PER_STEP);
        batch.forEach(kubelets::handle);
        return batch.size() == INPUTS_PER_STEP;
    }

    /** Whether all nodes have been registered and ready at some time since the start. Thread-safe. */
    public boolean hasStarted() {
        return kubelets.haveStarted();
    }

    /** Returns the number of nodes whose Lease this process holds, or that are down on purpose. Thread-safe. */
    public int readyNodes() {
        return kubelets.ready();
    }

    /** Returns the number of pods on the nodes. Thread-safe. */
    public int pods() {
        return kubelets.pods();
    }

    /** Returns the number of in-flight pod writes. Thread-safe. */
    public int podCalls() {
        return context.podCalls();
    }

    /** Returns the number of pods with a queued write. Thread-safe. */
    public int podsWaiting() {
        return context.podsWaiting();
    }

    /** Returns for how many seconds the oldest write of a pod has been queued. Thread-safe. */
    public double podWriteDelaySeconds() {
        return context.podWriteDelaySeconds();
    }

    /** Returns the number of nodes that this process simulates or is still to register. Thread-safe. */
    public int nodes() {
        return kubelets.nodes();
    }
}
