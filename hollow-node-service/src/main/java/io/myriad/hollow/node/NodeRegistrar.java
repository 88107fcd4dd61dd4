package io.myriad.hollow.node;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Cidr;
import io.myriad.hollow.api.NodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.api.ResponseCodes;
import io.myriad.hollow.model.NodeResources;
import io.myriad.hollow.model.NodeState;
import io.myriad.hollow.model.Shard;
import io.myriad.hollow.network.AddressBook;
import io.myriad.hollow.pod.KubeletContext;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * Creates the configured Nodes of this shard at startup, and marks those that exist as simulated. They are then
 * simulated like any other Node. As with a real kubelet, a deleted Node is not registered again until a restart.
 */
final class NodeRegistrar {
    private static final Logger log = LoggerFactory.getLogger(NodeRegistrar.class);

    /** Maximum number of registrations in flight or waiting for a retry. A manifest is built only when it is sent. */
    private static final int CALLS_MAX = 128;

    private final KubeletContext context;
    private final NodeApi api;
    private final AddressBook addresses;
    private final Function<String, @Nullable NodeState> states;
    private final NodeStateReader reader;
    /** The index in the default pool, or -1, of every node that this process registers. */
    private final Map<String, Integer> indexes = new HashMap<>();
    /** Those of these nodes whose pool sets their kubelet version. */
    private final Set<String> withVersion = new HashSet<>();
    /** The nodes that the watch has not shown as registered yet. */
    private final Map<String, NodeRegistration> pending = new LinkedHashMap<>();
    private final Queue<String> waiting = new ArrayDeque<>();
    private int calls;

    /** @param states returns the last seen state of the named Node, or null */
    NodeRegistrar(List<NodeRegistration> registrations, Shard shard, KubeletContext context, NodeApi api,
            AddressBook addresses, NodeStateReader reader, Function<String, @Nullable NodeState> states) {
        this.context = context;
        this.api = api;
        this.addresses = addresses;
        this.reader = reader;
        this.states = states;
        for (NodeRegistration node : registrations) {
            if (shard.owns(node.name())) {
                indexes.put(node.name(), node.index());
                pending.put(node.name(), node);
                if (node.setsVersion()) {
                    withVersion.add(node.name());
                }
            }
        }
    }

    /** Whether the named node is one that this process registers. */
    boolean registers(String name) {
        return indexes.containsKey(name);
    }

    /** Whether the named node belongs to a pool that leaves the kubelet version to the simulator. */
    boolean hasDefaultVersion(String name) {
        return registers(name) && !withVersion.contains(name);
    }

    /** Returns the node's index in the default pool, or -1. */
    int index(String name) {
        return indexes.getOrDefault(name, -1);
    }

    /** Whether the named node is still to be registered. */
    boolean isPending(String name) {
        return pending.containsKey(name);
    }

    /** Returns the number of nodes that are still to be registered. */
    int pending() {
        return pending.size();
    }

    /** Starts to register. Call it once all existing Nodes have been seen. */
    void start() {
        waiting.addAll(pending.keySet());
        send();
    }

    /** Notes the state of a Node of this shard. */
    void seen(NodeState node) {
        if (isPending(node.name()) && NodeObjects.registration(context.profile(), node).isEmpty()) {
            pending.remove(node.name());
        }
    }

    void answered(NodeInput.Registered answer) {
        if (ResponseCodes.isSuccess(answer.code())) {
            calls--;
            send();
        } else {
            retry(answer.name());
        }
    }

    private void retry(String name) {
        context.wheel().after(NodeContext.retryMillis(context), () -> {
            calls--;
            waiting.add(name);
            send();
        });
    }

    private void send() {
        while (calls < CALLS_MAX && !waiting.isEmpty()) {
            NodeRegistration node = pending.get(waiting.remove());
            if (node != null) {
                calls++;
                try {
                    register(node);
                } catch (RuntimeException | Error e) {
                    log.error("Failed to register node {}", node.name(), e);
                    retry(node.name());
                }
            }
        }
    }

    private void register(NodeRegistration node) {
        NodeState existing = states.apply(node.name());
        if (existing != null) {
            api.markNode(node.name(), NodeObjects.registration(context.profile(), existing));
            return;
        }
        ObjectNode manifest = NodeObjects.node(context.profile(), node.name());
        node.shape().accept(manifest);
        manifest.withObject("metadata").withObject("labels").put(SimulatedNodes.LABEL, "true");
        NodeState state = reader.read(manifest);
        NodeResources resources = state.resources().completed(state.resources(), context.profile().capacity());
        List<Cidr> ranges = addresses.podRanges(node.name(), node.index(),
                resources.amounts().getOrDefault("pods", 0L));
        if (ranges.isEmpty()) {
            log.error("Failed to register node {}: {}", node.name(), AddressBook.EXHAUSTED);
            calls--;
            return;
        }
        NodeObjects.setPodRanges(manifest, ranges);
        ObjectNode status = manifest.withObject("status");
        new NodeStatus(context.profile(), state, resources,
                addresses.ofNode(node.name(), node.index(), ranges, state.addresses().internalIps(), List.of()), "")
                .complete(status, false);
        if (!api.hasNodeStages(node.name())) { // the first stage may require a node that is not ready
            NodeStatus.conditions(status, NodeOutages.startsSlowly(state) ? NodeHealth.STARTING : NodeHealth.HEALTHY,
                    condition -> true, context.clock().instant());
        }
        api.createNode(node.name(), manifest);
    }
}
