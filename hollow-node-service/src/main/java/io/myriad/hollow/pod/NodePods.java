package io.myriad.hollow.pod;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.Behavior;
import io.myriad.hollow.model.NodeView;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.network.PodAddresses;

/** The pods of one simulated node, and the resources of the node that they share. */
public final class NodePods {
    private static final long RETRY_MILLIS = 1_000;

    /** The kubelet that runs the pods. */
    public interface Host {
        /** Returns what the kubelet knows of its Node. */
        NodeView view();

        /** Returns the view for a Node that was read directly, and may be newer than the last one seen. */
        NodeView view(JsonNode node);

        /**
         * Whether the Node's status in the API is up to date. Until it is, the node lifecycle controller keeps marking
         * its pods as not ready.
         */
        boolean isReported();
    }

    final int index;
    final PodEvents events;
    final KubeletContext context;
    private final String name;
    private final Host kubelet;
    private final Map<String, PodWorker> pods = new HashMap<>();
    private @Nullable PodAddresses addresses;
    /** The pods whose admission waits for the in-flight read of the Node, in the order of their arrival. */
    private Set<PodWorker> awaitingNode = Set.of();
    /** The pods that arrived after that read was sent, and need another. */
    private Set<PodWorker> awaitingNextRead = Set.of();
    /** The newest version of each pod that has changed while the node is suspended; null while it is not. */
    private @Nullable Map<String, PodView> unseen;
    /** Whether the node has gone down for a reboot, and is still suspended. */
    private boolean rebooting;

    public NodePods(int index, String name, Host kubelet, KubeletContext context) {
        this.index = index;
        this.name = name;
        this.kubelet = kubelet;
        this.context = context;
        this.events = new PodEvents(this, name);
    }

    /** Starts to watch the node's pods, which get their IPs from the given allocator. */
    public void start(PodAddresses allocator) {
        addresses = allocator;
        context.api().watchPods(index, name);
    }

    /** Forgets all pods without any further write. */
    public void close() {
        if (addresses != null) {
            context.api().unwatchPods(index);
        }
        context.mounts().podsListed(index);
        pods.values().forEach(PodWorker::gone);
        pods.clear();
    }

    /** Handles a late response to a closed node, on which the pods of other nodes may depend. */
    public static void handleAfterClose(KubeletContext context, NodeInput.ForPods input) {
        switch (input) {
            case NodeInput.ObjectRead read -> context.objects().read(read);
            case NodeInput.CommandsRun run -> context.commands().finished(run);
            case NodeInput.PodWritten written -> context.podWrites().answered();
            default -> {
            }
        }
    }

    public void handle(NodeInput.ForPods input) {
        switch (input) {
            case NodeInput.PodSeen seen -> podSeen(seen);
            case NodeInput.PodsListed listed -> context.mounts().podsListed(index);
            case NodeInput.ObjectRead read -> context.objects().read(read);
            case NodeInput.NodeRead read -> nodeRead(read);
            case NodeInput.CommandsRun run -> context.commands().finished(run);
            case NodeInput.ContainerExited exited ->
                withPod(exited.uid(),
                        pod -> pod.run(runtime -> runtime.containerExited(exited.container(), exited.exitCode())));
            case NodeInput.PodWritten written -> {
                context.podWrites().answered();
                withPod(written.uid(), pod -> pod.writes().answered(written.code()));
            }
        }
    }

    private void withPod(String uid, Consumer<PodWorker> action) {
        PodWorker pod = pods.get(uid);
        if (pod != null) {
            pod.guard(action);
        }
    }

    private void forEach(Consumer<PodWorker> action) {
        pods.values().forEach(pod -> pod.guard(action));
    }

    public int size() {
        return pods.size();
    }

    /** Whether an admitted pod has a container that pulls the image. */
    boolean pulls(String image) {
        return pods.values().stream().filter(PodWorker::holdsResources).map(PodWorker::allocated)
                .anyMatch(spec -> spec.containers().stream().anyMatch(one -> one.image().equals(image)
                        && !one.launch().neverPulls() && spec.behavior().of(one).fault() != Behavior.Fault.IMAGE_PULL));
    }

    /** Returns what the kubelet knows of its Node. */
    public NodeView view() {
        return kubelet.view();
    }

    boolean isWindows() { return view().os().equals("windows"); }

    /** Returns the node's IP addresses, which host-network pods share. */
    List<String> hostAddresses() {
        return view().addresses();
    }

    PodAddresses addresses() {
        return Objects.requireNonNull(addresses, "pods are seen only after the start");
    }

    /** Whether the Node's status in the API is up to date. */
    boolean isReported() { return kubelet.isReported(); }

    /** Reverts the changes that other clients have made to the status of pods. */
    public void compare() {
        forEach(PodWorker::compare);
    }

    /** Periodically retries deferred resizes, and checks for status differences that no watch event revealed. */
    public void review() {
        forEach(PodWorker::review);
    }

    private void podSeen(NodeInput.PodSeen seen) {
        PodView before = seen.before();
        PodView now = seen.now();
        if (before != null && (now == null || !now.uid().equals(before.uid()))) {
            if (unseen != null) {
                unseen.remove(before.uid());
            }
            PodWorker worker = pods.remove(before.uid());
            if (worker != null) {
                worker.gone();
            }
        }
        if (now != null && unseen != null) {
            unseen.put(now.uid(), now);
        } else if (now != null && addresses != null) {
            see(now);
        }
    }

    private void see(PodView pod) {
        pods.computeIfAbsent(pod.uid(), added -> new PodWorker(pod, this)).guard(worker -> worker.seen(pod));
    }

    // ---- admission

    PodAdmission admission(NodeView node, PodWorker pod) {
        return new PodAdmission(node, pods.values(), pod);
    }

    /** Repeats the admission of a pod with a Node that is at least as new as the one that its scheduler saw. */
    void admitAfterReadingNode(PodWorker pod) {
        if (awaitingNode.isEmpty()) {
            readNodeFor(Set.of(pod));
        } else if (!awaitingNode.contains(pod)) {
            awaitingNextRead = awaitingNextRead.isEmpty() ? new LinkedHashSet<>() : awaitingNextRead;
            awaitingNextRead.add(pod);
        }
    }

    private void readNodeFor(Set<PodWorker> waiting) {
        if (!waiting.isEmpty()) {
            context.api().readNode(index, name);
        }
        awaitingNode = waiting;
    }

    private void nodeRead(NodeInput.NodeRead read) {
        JsonNode object = read.object();
        if (object == null && read.code() != 403 && read.code() != 404) {
            context.wheel().after(RETRY_MILLIS, () -> readNodeFor(awaitingNode));
            return;
        }
        NodeView current = object == null ? view() : kubelet.view(object);
        Set<PodWorker> checked = awaitingNode;
        readNodeFor(awaitingNextRead);
        awaitingNextRead = Set.of();
        checked.forEach(pod -> pod.guard(worker -> worker.admit(current, true)));
    }

    // ---- outages

    public boolean isSuspended() { return unseen != null; }

    /**
     * Cuts the pods off from the API server, or connects them again. In between their containers go on, but the node
     * sees no changes, writes no status and loses its events.
     */
    public void suspend(boolean suspended) {
        Map<String, PodView> missed = unseen;
        if (suspended && missed == null) {
            unseen = new LinkedHashMap<>();
        } else if (!suspended && missed != null) {
            unseen = null;
            // Known pods come first: those that were deleted or have failed make room for the new ones.
            missed.values().stream().sorted(Comparator.comparing(pod -> pod.requirements() != null)).forEach(this::see);
            if (rebooting) {
                rebooting = false;
                forEach(pod -> pod.run(PodRuntime::reboot)); // also reaches the pods that were adopted just now
            }
            forEach(pod -> pod.writes().resume());
        }
    }

    /** Loses all running containers. They restart as their restart rules allow, once the node is not suspended. */
    public void reboot() {
        rebooting = isSuspended();
        forEach(pod -> pod.run(PodRuntime::reboot));
    }

    /** Whether containers cannot start because the node is down. */
    boolean isRebooting() { return rebooting; }

    /**
     * A pod that the kubelet may evict under node pressure.
     *
     * @param spec its spec with the allocated resources
     * @param memoryUsage in bytes
     * @param eviction evicts it with the given message
     */
    public record EvictionCandidate(String name, PodSpec spec, long memoryUsage, Consumer<String> eviction) {}

    /** Returns the active pods that are neither critical nor being stopped. */
    public List<EvictionCandidate> evictionCandidates() {
        Instant now = context.clock().instant();
        return pods.values().stream().filter(pod -> pod.isEvictable() && !pod.allocated().isCritical())
                .map(pod -> new EvictionCandidate(pod.pod().name(), pod.allocated(), pod.allocated().memoryUsage(now),
                        message -> pod.guard(worker -> worker.evict(PodFailure.evicted(message)))))
                .toList();
    }
}
