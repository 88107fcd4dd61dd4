package io.myriad.hollow.core;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/** The pods of one simulated node, and the resources of the node that they share. */
final class NodePods {
    final int index;
    final PodEvents events;
    final KubeletContext context;
    private final Kubelet kubelet;
    private final Map<String, PodWorker> pods = new HashMap<>();
    private @Nullable PodAddresses addresses;

    NodePods(Kubelet kubelet, KubeletContext context) {
        this.index = kubelet.index;
        this.kubelet = kubelet;
        this.context = context;
        this.events = new PodEvents(context.api(), kubelet.name);
    }

    /** Starts to watch the node's pods, which get their IPs from the given allocator. */
    void start(PodAddresses allocator) {
        addresses = allocator;
        context.api().watchPods(index, kubelet.name);
    }

    /** Forgets all pods without any further write. */
    void close() {
        if (addresses != null) {
            context.api().unwatchPods(index);
        }
        context.mounts().podsListed(index);
        pods.values().forEach(PodWorker::gone);
        pods.clear();
    }

    /** Handles a late response to a closed node, on which the pods of other nodes may depend. */
    static void handleAfterClose(KubeletContext context, NodeInput.ForPods input) {
        switch (input) {
            case NodeInput.ObjectRead read -> context.objects().read(read);
            case NodeInput.CommandsRun run -> context.commands().finished(run);
            case NodeInput.PodWritten written -> context.podWrites().answered();
            default -> {
            }
        }
    }

    void handle(NodeInput.ForPods input) {
        switch (input) {
            case NodeInput.PodSeen seen -> podSeen(seen);
            case NodeInput.PodsListed listed -> context.mounts().podsListed(index);
            case NodeInput.ObjectRead read -> context.objects().read(read);
            case NodeInput.CommandsRun run -> context.commands().finished(run);
            case NodeInput.PodWritten written -> {
                context.podWrites().answered();
                PodWorker pod = pods.get(written.uid());
                if (pod != null) {
                    pod.written(written.code());
                }
            }
        }
    }

    int size() {
        return pods.size();
    }

    /** Returns what the kubelet knows of its Node. */
    NodeView view() {
        return kubelet.view();
    }

    /** Whether the Node's status in the API is up to date. */
    boolean isReported() { return kubelet.isReported(); }

    /** Reverts the changes that other clients have made to the status of pods. */
    void compare() {
        pods.values().forEach(pod -> pod.guard(PodWorker::compare));
    }

    /** Periodically checks for status differences that no watch event revealed. */
    void review() {
        pods.values().forEach(pod -> pod.guard(PodWorker::review));
    }

    private void podSeen(NodeInput.PodSeen seen) {
        PodView before = seen.before();
        PodView now = seen.now();
        if (before != null && (now == null || !now.uid().equals(before.uid()))) {
            PodWorker worker = pods.remove(before.uid());
            if (worker != null) {
                worker.gone();
            }
        }
        PodAddresses range = addresses;
        if (now != null && range != null) {
            pods.computeIfAbsent(now.uid(), added -> new PodWorker(now, this, range)).guard(worker -> worker.seen(now));
        }
    }

    /** Returns the node's IP addresses, which host-network pods share. */
    List<String> hostAddresses() {
        return view().addresses();
    }

    /** Whether another pod on this node uses one of the host ports. */
    boolean hasHostPortConflict(PodWorker worker, List<HostPort> ports) {
        Set<HostPort> taken = new HashSet<>();
        pods.values().stream().filter(other -> other != worker)
                .forEach(other -> other.hostPorts().forEach(port -> taken.addAll(port.claims())));
        return ports.stream().flatMap(port -> port.conflicts().stream()).anyMatch(taken::contains);
    }

    /** Returns why the node cannot satisfy the spec's resource requests for one of its pods, or empty if it can. */
    String insufficientResources(PodWorker worker, PodSpec spec) {
        for (String resource : List.of("cpu", "memory")) {
            long capacity = view().allocatable().getOrDefault(resource, 0L);
            long wanted = amount(resource, spec.resources().path("requests"));
            long used = 0;
            for (PodWorker other : pods.values()) {
                used += other == worker ? 0 : amount(resource, other.requests());
            }
            if (wanted > capacity - used) {
                return "Node didn't have enough resource: " + resource + ", requested: " + wanted + ", used: " + used
                        + ", capacity: " + capacity;
            }
        }
        return "";
    }

    private static long amount(String resource, JsonNode requests) {
        String text = requests.path(resource).asString("0");
        return resource.equals("cpu") ? Quantity.parse(text).milliValue() : Quantity.parse(text).value();
    }
}
