package io.myriad.hollow;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.control.queue.QueueDelays;
import io.myriad.control.serving.ClientAuthorizer;
import io.myriad.control.serving.ComponentPages;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.network.SimulatedNetwork;
import io.myriad.hollow.node.NodeLoop;
import io.myriad.hollow.node.NodeObjects;
import io.myriad.hollow.node.NodeRegistration;
import io.myriad.hollow.pool.PoolApi;
import io.myriad.hollow.pool.PoolReconciler;
import io.myriad.hollow.pool.PoolSync;
import io.myriad.hollow.server.KubeletServer;
import io.myriad.interpreter.limit.ProgramExecutor;
import io.myriad.model.pool.PoolNodes;
import io.myriad.model.pool.PoolOwnership;
import io.myriad.starter.Service;

/** Runs all simulated nodes on a single loop. */
public final class HollowNodeService implements Service {
    private static final Logger log = LoggerFactory.getLogger(HollowNodeService.class);

    private static final long STOP_MILLIS = 5_000;

    private final ProgramExecutor programs = new ProgramExecutor();
    private final NodeClients clients;
    private final NodeLoop loop;
    private final Thread thread;
    private final PoolSync pools;
    private final ApiSender sender;
    private final HollowNodeOptions options;
    private final Supplier<String> metricsText;
    private final MeterRegistry registry;
    private final SimulatedNetwork network;
    private final SimulatedStages stages;
    private @Nullable KubeletServer server;

    /** @param metricsText the content of {@code /metrics} */
    HollowNodeService(HollowNodeOptions options, NodeClients clients, MeterRegistry registry,
            Supplier<String> metricsText) {
        this.options = options;
        this.metricsText = metricsText;
        this.registry = registry;
        this.clients = clients;
        this.sender = new ApiSender(clients, registry);
        KubeletEvents events = new KubeletEvents(clients, Clock.systemUTC());
        this.stages = new SimulatedStages(options, clients, sender, registry);
        ApiPodWriter podWriter = new ApiPodWriter(clients, sender, events, stages.podWatches, programs, registry);
        this.loop = new NodeLoop(options.profile(), options.shard(), registrations(options),
                new ApiNodeWriter(clients, sender, events, stages.controller::holdsNode), podWriter, Clock.systemUTC(),
                ThreadLocalRandom.current(), millis());
        this.thread = Thread.ofPlatform().name("hollow-nodes").unstarted(() -> loop.run(HollowNodeService::millis));
        this.pools = new PoolSync(new PoolReconciler(PoolApi.of(clients.client()), options.pools(),
                new PoolOwnership(options.profile().namePrefix(), clients.server()), options.shard()::owns,
                name -> NodeObjects.node(options.profile(), name)), loop::hasStarted);
        this.network = loop.network();
        registry.gauge("hollow_nodes", loop, NodeLoop::nodes);
        registry.gauge("hollow_nodes_ready", loop, NodeLoop::readyNodes);
        registry.gauge("hollow_pods", loop, NodeLoop::pods);
        registry.gauge("hollow_calls", Tags.of("kind", "pod"), loop, NodeLoop::podCalls);
        registry.gauge("hollow_calls_waiting", Tags.of("kind", "pod"), loop, NodeLoop::podsWaiting);
        QueueDelays.register(registry, "pod-status", loop::podWriteDelaySeconds);
    }

    private static List<NodeRegistration> registrations(HollowNodeOptions options) {
        PoolNodes poolNodes = new PoolNodes(options.profile().namePrefix());
        return options.pools().all().stream()
                .flatMap(pool -> IntStream.range(0, pool.count()).mapToObj(index -> new NodeRegistration(
                        pool.nodeName(index), pool.isDefault() ? index : -1,
                        !pool.template().kubeletVersion().isEmpty(),
                        node -> poolNodes.apply(pool, index, node))))
                .toList();
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /**
     * Starts the nodes and returns immediately.
     *
     * @throws IOException if the kubelet API's port cannot be served
     */
    @Override
    public void start() throws IOException {
        options.behavior().rules().warnings().forEach(warning -> log.warn("--behavior: {}", warning));
        if (options.serving().port() != 0) {
            ClientAuthorizer authorizer = new ClientAuthorizer(clients.client());
            KubeletServer kubelets = KubeletServer.start(options.serving(), new ComponentPages(
                    Map.of("nodes", this::hasStarted), metricsText, authorizer)
                    .withLiveness("loop", this::isLive), authorizer,
                    new ApiPodReader(clients.client()), network::has, programs, Clock.systemUTC(), registry);
            stages.podWatches.podsSeenBy(kubelets::podChanged);
            stages.podWatches.podsCountedBy(kubelets.nodePages());
            kubelets.onContainerExit((node, uid, container, exitCode) -> loop
                    .submit(new NodeInput.ContainerExited(network.index(node), uid, container, exitCode)));
            server = kubelets;
        }
        sender.answerTo(loop::submit);
        stages.start(network);
        thread.start();
        pools.start();
    }

    NodesEndpoint.Nodes describe() {
        return new NodesEndpoint.Nodes(loop.nodes(), loop.readyNodes(), loop.pods(), loop.podCalls(),
                loop.podsWaiting());
    }

    @Override
    public boolean isLive() { return loop.isLive(); }

    /** Whether the pools are applied, and all nodes have been ready and have listed their pods since the start. */
    boolean hasStarted() {
        return loop.hasStarted() && pools.isSettled() && stages.podWatches.haveStarted();
    }

    /** Returns the number of nodes whose Lease this process holds, or that are down on purpose. */
    public int readyNodes() {
        return loop.readyNodes();
    }

    /** Returns the number of nodes that this process simulates or is still to register. */
    public int nodes() {
        return loop.nodes();
    }

    /** Stops the simulation. The Node and Pod objects are left unchanged. */
    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
        pools.close();
        programs.close();
        clients.closeInformers();
        stages.close();
        thread.interrupt();
        try {
            thread.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        clients.close();
    }
}
