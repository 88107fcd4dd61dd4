package io.myriad.hollow.node;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Cidr;
import io.myriad.hollow.api.EventType;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.api.ResponseCodes;
import io.myriad.hollow.model.NodeResources;
import io.myriad.hollow.model.NodeState;
import io.myriad.hollow.model.NodeView;
import io.myriad.hollow.network.AddressBook;
import io.myriad.hollow.network.PodAddresses;
import io.myriad.hollow.pod.NodePods;
import io.myriad.hollow.time.TimingWheel;

/**
 * The simulated kubelet of one Node.
 *
 * <pre>
 *   acquire the Lease --> add missing labels and pod CIDRs --> active: report the status, run the pods
 * </pre>
 *
 * <p>A kubelet ends when its Node is deleted or no longer marked, or when another program acquires its Lease.
 */
final class Kubelet implements NodePods.Host {
    final int index;
    final String name;
    private final NodeContext context;
    private final Listener listener;
    private final NodeLease lease;
    private final NodeStatusWriter status;
    private final NodeOutages outages;
    private final String outdatedVersion;
    private NodePods pods;
    private @Nullable PressureEvictions evictions;
    private NodeState state;
    /** The Node's resources when they last needed no correction. */
    private NodeResources settled;
    private NodeResources resources;
    private NodeView view;
    /** The allocator of pod IPs; null until the kubelet is active. */
    private @Nullable PodAddresses podAddresses;
    private TimingWheel.@Nullable Timer patchRetry;
    private boolean patching;
    /** The resource version of the Node with its missing labels and pod CIDRs added, or 0. */
    private long patchedVersion;
    private boolean lacksAddresses;
    private boolean createdLease;
    private boolean podsListed;

    /** Receives the changes of a kubelet that concern its owner. */
    interface Listener {
        /** The kubelet's readiness or its number of pods may have changed. */
        void changed(Kubelet kubelet);

        /** Another program has acquired the Lease, given as protobuf. The kubelet must be closed. */
        void leaseLost(Kubelet kubelet, byte[] lease);
    }

    /** @param knownLease the node's Lease as protobuf; empty if it is missing or unknown */
    Kubelet(int index, NodeState state, byte[] knownLease, NodeContext context, Listener listener) {
        this.index = index;
        this.name = state.name();
        this.context = context;
        this.listener = listener;
        this.state = state;
        this.outdatedVersion = outdatedVersion(state, context);
        this.settled = state.resources();
        this.resources = settled;
        this.view = viewOf(state, resources, List.of(), NodeHealth.HEALTHY);
        this.lease = new NodeLease(this, context, knownLease);
        this.status = new NodeStatusWriter(this, context);
        this.outages = new NodeOutages(this, context);
        this.pods = new NodePods(index, name, this, context.pods());
    }

    /** @param afterLoss whether this kubelet replaces one that has lost the Lease */
    void start(boolean afterLoss) {
        context.api().openNode(index, name);
        if (afterLoss) {
            lease.lost();
        }
        outages.start(lease.renewTime());
        refresh();
    }

    /** Ends the simulation without any further write. */
    void close() {
        lease.pause();
        status.close();
        outages.close();
        if (patchRetry != null) {
            patchRetry.cancel();
        }
        if (evictions != null) {
            evictions.stop();
        }
        pods.close();
        context.network().remove(name);
        context.api().closeNode(index);
    }

    /** Handles an update of the Node. */
    void seen(NodeState now) {
        boolean replaced = isActive() && NodeStatus.namesThisProcess(context.profile(), state)
                && !NodeStatus.namesThisProcess(context.profile(), now);
        state = now;
        outages.follow();
        if (replaced) {
            lease.confirm(); // otherwise two kubelets would overwrite each other's status until the next renewal
        }
        refresh();
    }

    void handle(NodeInput.ForKubelet input) {
        switch (input) {
            case NodeInput.LeaseWritten written -> lease.answered(written);
            case NodeInput.StatusWritten written -> {
                status.answered(written);
                connectPods();
            }
            case NodeInput.NodePatched patched -> patched(patched);
            case NodeInput.PodsListed listed -> {
                podsListed = true;
                pods.handle(listed);
                connectPods();
            }
            case NodeInput.NodeHandedOver handedOver -> status.heartbeatNow();
            case NodeInput.StagedAddress staged -> stagedAddress(staged);
            case NodeInput.ForPods forPods -> pods.handle(forPods);
        }
    }

    private void stagedAddress(NodeInput.StagedAddress staged) {
        if (staged.used()) {
            context.network().reserve(name, staged.address());
        } else {
            context.network().release(name, staged.address());
        }
    }

    /** Resumes renewals and reports after an unexpected error, which may have interrupted any of them. */
    void recover() {
        patching = false;
        lease.recover();
        status.recover();
    }

    // ---- state

    NodeState state() {
        return state;
    }

    @Override
    public NodeView view() {
        return view;
    }

    @Override
    public NodeView view(JsonNode node) {
        NodeState read = context.reader().read(node);
        return viewOf(read, read.resources().completed(settled, context.profile().capacity()), view.addresses(),
                health());
    }

    private static NodeView viewOf(NodeState node, NodeResources resources, List<String> addresses, NodeHealth health) {
        return new NodeView(node.name(), node.os(), node.reported().version(), resources.amounts(), node.labels(),
                node.taints(), addresses, health == NodeHealth.MEMORY_PRESSURE, health == NodeHealth.DISK_PRESSURE);
    }

    /** Returns the status that the kubelet reports, apart from the conditions. */
    NodeStatus status() {
        return new NodeStatus(context.profile(), state, resources, view.addresses(), outdatedVersion);
    }

    /** Returns the Node's kubelet version if it is the default of a simulator of another version; otherwise empty. */
    private static String outdatedVersion(NodeState node, NodeContext context) {
        String version = node.reported().version();
        boolean isDefault = switch (node.reported().versionOrigin()) {
            case REGISTRATION -> context.registrar().hasDefaultVersion(node.name());
            case COMPLETION -> true;
            case OTHER -> false;
        };
        return isDefault && !version.equals(context.profile().features().version().gitVersion()) ? version : "";
    }

    NodeHealth health() {
        return outages.health();
    }

    /** Whether the node has rebooted and the annotation that asked for it is still to be removed. */
    boolean hasFinishedReboot() {
        return outages.hasFinishedReboot();
    }

    private boolean isActive() { return podAddresses != null; }

    boolean mayWrite() {
        return isActive() && lease.isConfirmed();
    }

    /** Whether the kubelet waits for the Lease of another program to expire. */
    boolean isStandingBy() {
        return lease.isHeldByOther();
    }

    /** Whether the kubelet holds its Lease, or is not meant to renew it because of an outage. */
    boolean isReady() {
        return lease.isHeld() || (outages.isDown() && !isStandingBy());
    }

    @Override
    public boolean isReported() { return status.isReported(); }

    int pods() {
        return pods.size();
    }

    // ---- reactions to the lease, the status and outages

    /**
     * @param created whether the Lease is new
     * @param hadExpired whether it had expired since the previous renewal
     */
    void leaseRenewed(boolean created, boolean hadExpired) {
        // A real kubelet writes no status until it has seen that the Node is marked NotReady.
        if (hadExpired && !context.profile().kubemark()) {
            status.presumeNotReady();
        }
        if (isActive()) {
            status.flush();
            connectPods();
            pods.review();
        } else {
            createdLease |= created;
            refresh();
        }
    }

    void leaseConflicted() {
        status.forgetVersion();
    }

    void leaseLost(byte[] current) {
        listener.leaseLost(this, current);
    }

    /** Called whenever the Lease is found to be held by another program. */
    void standBy() {
        status.rebooted(""); // a reboot is the holder's to simulate
        pods.close();
        pods = new NodePods(index, name, this, context.pods());
        listener.changed(this);
    }

    void statusCorrected() {
        connectPods();
        pods.compare();
    }

    void rebootBegan() {
        pods.suspend(true);
        pods.reboot();
    }

    void rebooted(String bootId) {
        status.rebooted(bootId);
    }

    /** Brings the kubelet in line with the Node as last seen and with its outage. */
    void refresh() {
        if (outages.isDown()) {
            lease.pause();
        } else {
            lease.resume();
        }
        resources = state.resources().completed(settled, context.profile().capacity());
        if (resources.equals(state.resources())) {
            settled = resources;
        }
        PodAddresses addresses = podAddresses;
        if (addresses != null) {
            update(addresses);
        } else if (lease.isConfirmed() && isPrepared()) {
            activate();
        }
        connectPods();
        listener.changed(this);
    }

    /**
     * Suspends the pods while the node is down or not ready. They resume only after the status is reported, because the
     * node lifecycle controller would mark them as not ready again.
     */
    private void connectPods() {
        if (outages.isDown() || !health().isReady()) {
            pods.suspend(true);
        } else if (pods.isSuspended() && mayWrite() && isReported() && podsListed) {
            pods.suspend(false);
            pods.compare();
        }
        evictions = PressureEvictions.follow(evictions,
                isActive() && !pods.isSuspended() ? health() : NodeHealth.HEALTHY,
                this, pods, context.wheel());
    }

    private void update(PodAddresses addresses) {
        view = viewOf(state, resources, hostAddresses(addresses.ranges()), health());
        context.network().put(index, view, addresses, outages.isDown());
        status.compare();
        status.flush();
        outages.reportInvalidAnnotations();
    }

    private List<String> hostAddresses(List<Cidr> ranges) {
        return context.addresses().ofNode(name, context.registrar().index(name), ranges,
                state.addresses().internalIps(), view.addresses());
    }

    // ---- activation

    /** Whether the Node has its labels and pod CIDRs. If not, they are added. */
    private boolean isPrepared() {
        boolean hasRanges = !state.addresses().podRanges().isEmpty();
        if (patching || patchedVersion > 0) {
            return !patching && hasRanges && state.version() >= patchedVersion;
        }
        ObjectNode patch = NodeObjects.missingLabels(state);
        boolean isCopy = hasRanges && createdLease && !context.registrar().registers(name)
                && context.addresses().hasSharedRanges(name, state.addresses().podRanges());
        List<Cidr> ranges = hasRanges && !isCopy
                ? List.of()
                : context.addresses().podRangesOfAdopted(name, context.registrar().index(name),
                        resources.amounts().getOrDefault("pods", 0L));
        if (!hasRanges && ranges.isEmpty()) {
            if (!lacksAddresses) {
                event(EventType.WARNING, "CIDRNotAvailable", "The node cannot be simulated: " + AddressBook.EXHAUSTED);
            }
            lacksAddresses = true;
            return false;
        }
        if (!hasRanges) {
            NodeObjects.setPodRanges(patch, ranges);
        } else if (!ranges.isEmpty()) {
            NodeObjects.replacePodRanges(patch, ranges);
        }
        if (patch.isEmpty()) {
            return true;
        }
        patch.withObject("metadata").put("uid", state.uid());
        context.api().patchNode(index, name, patch);
        patching = true;
        return false;
    }

    private void patched(NodeInput.NodePatched answer) {
        patchedVersion = answer.version();
        if (ResponseCodes.isSuccess(answer.code())) {
            patching = false;
            refresh();
            return;
        }
        // Usually the node IPAM controller has assigned pod CIDRs first, which the watch shows in the meantime.
        patchRetry = context.wheel().after(context.retryMillis() / 4, () -> {
            patching = false;
            refresh();
        });
    }

    private void activate() {
        PodAddresses addresses = new PodAddresses(state.addresses().podCidrs());
        podAddresses = addresses;
        event(EventType.NORMAL, "Starting", "Starting kubelet.");
        if (createdLease && health().isReady() && state.condition(NodeHealth.READY).equals("True")) {
            statusEvent("NodeReady");
        }
        status.start(createdLease);
        pods.start(addresses);
        update(addresses);
    }

    // ---- events

    void event(EventType type, String reason, String message) {
        context.api().nodeEvent(name, state.uid(), type, reason, message);
    }

    /** Records a change of a condition. */
    void statusEvent(String reason) {
        event(EventType.NORMAL, reason, "Node " + name + " status is now: " + reason);
    }
}
