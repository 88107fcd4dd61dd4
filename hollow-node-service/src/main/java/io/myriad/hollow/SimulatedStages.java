package io.myriad.hollow;

import java.time.Clock;
import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;

import io.myriad.control.events.EventRecorder;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.network.SimulatedNetwork;
import io.myriad.hollow.stage.StageController;
import io.myriad.hollow.stage.StageHost;

/** Connects the stages to the simulated kubelets of this process. Thread-safe once started. */
final class SimulatedStages implements StageHost, AutoCloseable {
    final StageController controller;
    final PodWatches podWatches;
    private final ApiSender sender;
    private final EventRecorder events;
    private SimulatedNetwork network = new SimulatedNetwork(0);

    SimulatedStages(HollowNodeOptions options, NodeClients clients, ApiSender sender, MeterRegistry registry) {
        this.sender = sender;
        this.events = new EventRecorder(clients.client(), EventRecorder.Api.CORE, "kubelet", "", Clock.systemUTC(),
                registry);
        this.controller = new StageController(options.behavior().stages(), options.shard().index() == 0,
                clients.client(), clients.informers(), events, this, Clock.systemUTC());
        this.podWatches = new PodWatches(clients, sender, options.behavior().rules(), controller);
    }

    /** Starts to play stages on the given nodes. Call it before the loop starts. */
    void start(SimulatedNetwork nodes) {
        network = nodes;
        nodes.onChange(controller::nodeChanged);
        controller.start();
    }

    @Override
    public boolean has(String node) {
        return network.has(node);
    }

    @Override
    public boolean isDown(String node) {
        return network.isDown(node);
    }

    @Override
    public boolean hasListedPods(String node) {
        return podWatches.hasListed(network.index(node));
    }

    @Override
    public List<String> addresses(String node) {
        return network.ofNode(node);
    }

    @Override
    public String allocate(String node) {
        return network.allocate(node);
    }

    @Override
    public void release(String node, String address) {
        network.release(node, address);
    }

    @Override
    public List<String> withOtherFamily(String node, String address) {
        return network.withOtherFamily(node, address);
    }

    @Override
    public int kubeletPort() {
        return network.kubeletPort();
    }

    @Override
    public void podHandedOver(String node, String uid) {
        podWatches.handOver(network.index(node), uid);
    }

    @Override
    public void nodeHandedOver(String node) {
        int index = network.index(node);
        if (index >= 0) {
            sender.tell(new NodeInput.NodeHandedOver(index));
        }
    }

    @Override
    public void close() {
        controller.close();
        events.close();
    }
}
