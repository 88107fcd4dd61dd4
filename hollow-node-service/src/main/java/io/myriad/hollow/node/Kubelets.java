package io.myriad.hollow.node;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.hollow.api.NodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.NodeState;
import io.myriad.hollow.model.Shard;
import io.myriad.hollow.network.AddressBook;
import io.myriad.hollow.network.SimulatedNetwork;
import io.myriad.hollow.pod.KubeletContext;
import io.myriad.hollow.pod.NodePods;

/**
 * Runs a {@link Kubelet} for each Node of this shard that is marked for simulation, and routes messages to them.
 * Confined to the {@link NodeLoop} thread, except for the counts.
 */
final class Kubelets implements Kubelet.Listener {
    private static final Logger log = LoggerFactory.getLogger(Kubelets.class);

    private static final byte[] NO_LEASE = {};

    /** A kubelet and what it contributes to the counts. */
    private static final class Entry {
        private final Kubelet kubelet;
        private int nodes;
        private int ready;
        private int pods;

        Entry(Kubelet kubelet) {
            this.kubelet = kubelet;
        }
    }

    private final NodeContext context;
    private final UnsimulatedNodes unsimulated;
    /** All Nodes of this shard. */
    private final Map<String, NodeState> states = new LinkedHashMap<>();
    private final Map<String, Entry> byName = new HashMap<>();
    private final Map<Integer, Entry> byIndex = new HashMap<>();
    /** Indexes are never reused, so that a late response cannot reach another kubelet. */
    private int nextIndex;
    private boolean listed;
    private volatile int nodes;
    private volatile int unregistered;
    private volatile int ready;
    private volatile int pods;
    private volatile boolean started;

    Kubelets(List<NodeRegistration> registrations, Shard shard, KubeletContext pods, NodeApi api,
            SimulatedNetwork network) {
        AddressBook addresses = new AddressBook(pods.profile(), shard,
                registrations.stream().mapToInt(NodeRegistration::index).max().orElse(-1) + 1);
        NodeStateReader reader = new NodeStateReader();
        this.context = new NodeContext(pods, api,
                new NodeRegistrar(registrations, shard, pods, api, addresses, reader, states::get), addresses, network,
                reader);
        this.unsimulated = new UnsimulatedNodes(context);
        this.unregistered = context.registrar().pending();
    }

    void handle(NodeInput input) {
        switch (input) {
            case NodeInput.ForKubelet message -> route(message);
            case NodeInput.NodeSeen seen -> seen(seen);
            case NodeInput.NodeGone gone -> gone(gone.name());
            case NodeInput.NodesListed all -> listed(all.leases());
            case NodeInput.Registered registered -> context.registrar().answered(registered);
            case NodeInput.LeaseChecked checked -> unsimulated.answered(checked);
            case NodeInput.WakeUp _ -> {}
        }
        if (!started) {
            unregistered = context.registrar().pending();
            started = listed && unregistered == 0 && ready == nodes;
        }
    }

    private void route(NodeInput.ForKubelet input) {
        Entry entry = byIndex.get(input.node());
        if (entry == null) {
            if (input instanceof NodeInput.ForPods forPods) {
                NodePods.handleAfterClose(context.pods(), forPods);
            }
            return;
        }
        try {
            entry.kubelet.handle(input);
        } catch (RuntimeException | Error e) {
            recover(entry.kubelet, e);
        }
        changed(entry.kubelet);
    }

    private static void recover(Kubelet kubelet, Throwable error) {
        log.error("Unexpected error in the kubelet of {}", kubelet.name, error);
        kubelet.recover();
    }

    private void seen(NodeInput.NodeSeen seen) {
        context.addresses().seen(seen.name(), seen.addresses());
        NodeState node = seen.state();
        if (node != null) {
            states.put(node.name(), node);
            context.registrar().seen(node);
            if (listed) {
                follow(node, NO_LEASE);
            }
        }
    }

    private void gone(String name) {
        context.addresses().gone(name);
        states.remove(name);
        unsimulated.forget(name);
        stop(name);
    }

    /** Starts the kubelets only now, because addresses cannot be allocated before all Nodes are known. */
    private void listed(Map<String, byte[]> leases) {
        listed = true;
        context.pods().awaitPods((int) states.values().stream().filter(NodeState::marked).count());
        states.values().forEach(node -> follow(node, leases.getOrDefault(node.name(), NO_LEASE)));
        context.registrar().start();
    }

    private void follow(NodeState node, byte[] lease) {
        Entry entry = byName.get(node.name());
        if (entry != null && node.marked() && entry.kubelet.state().uid().equals(node.uid())) {
            try {
                entry.kubelet.seen(node);
            } catch (RuntimeException | Error e) {
                recover(entry.kubelet, e);
            }
            return;
        }
        stop(node.name());
        if (node.marked()) {
            unsimulated.forget(node.name());
            start(node, lease, false);
        } else {
            unsimulated.seen(node);
        }
    }

    private void start(NodeState node, byte[] lease, boolean afterLoss) {
        Kubelet kubelet = new Kubelet(nextIndex++, node, lease, context, this);
        Entry entry = new Entry(kubelet);
        byName.put(kubelet.name, entry);
        byIndex.put(kubelet.index, entry);
        try {
            kubelet.start(afterLoss);
        } catch (RuntimeException | Error e) {
            recover(kubelet, e);
        }
    }

    private void stop(String name) {
        Entry entry = byName.remove(name);
        if (entry != null) {
            byIndex.remove(entry.kubelet.index);
            count(entry, 0, 0, 0);
            entry.kubelet.close();
        }
    }

    @Override
    public void leaseLost(Kubelet kubelet, byte[] lease) {
        log.debug("Another program has acquired the Lease of node {}", kubelet.name);
        stop(kubelet.name);
        start(kubelet.state(), lease, true);
    }

    @Override
    public void changed(Kubelet kubelet) {
        Entry entry = byIndex.get(kubelet.index);
        if (entry != null) {
            count(entry, kubelet.isStandingBy() ? 0 : 1, kubelet.isReady() ? 1 : 0, kubelet.pods());
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the loop's thread writes
    private void count(Entry entry, int newNodes, int newReady, int newPods) {
        nodes += newNodes - entry.nodes;
        ready += newReady - entry.ready;
        pods += newPods - entry.pods;
        entry.nodes = newNodes;
        entry.ready = newReady;
        entry.pods = newPods;
    }

    /** Returns the number of nodes that this process simulates or is still to register. Thread-safe. */
    int nodes() {
        return nodes + unregistered;
    }

    /** Returns the number of nodes whose Lease this process holds, or that are down on purpose. Thread-safe. */
    int ready() {
        return ready;
    }

    /** Returns the number of pods on the nodes. Thread-safe. */
    int pods() {
        return pods;
    }

    /** Whether all nodes have been ready at some time since the process started. Thread-safe. */
    boolean haveStarted() {
        return started;
    }
}
