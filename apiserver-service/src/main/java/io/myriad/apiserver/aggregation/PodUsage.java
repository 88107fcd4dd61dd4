package io.myriad.apiserver.aggregation;

import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.model.simulation.SimulatedUsage;

/** What the resource metrics API needs of one version of a pod. */
record PodUsage(String namespace, String name, String node, boolean running, Shared shared) {
    private static final Interner<Shared> SHARED = Interners.newWeakInterner();

    /**
     * The part that the replicas of a workload have in common. Its nodes must not be modified.
     *
     * @param constant the usage of the containers, or null if it changes with time
     * @param shares the shares of the containers in each {@link SimulatedUsage}, unless the usage is constant
     */
    record Shared(JsonNode labels, @Nullable ArrayNode constant, List<List<SimulatedUsage.Share>> shares) {}

    static PodUsage of(ObjectNode pod) {
        JsonNode metadata = pod.path("metadata");
        List<List<SimulatedUsage.Share>> shares = Stream.of(SimulatedUsage.values())
                .map(usage -> usage.ofContainers(pod)).toList();
        boolean constant = shares.stream().flatMap(List::stream)
                .allMatch(share -> share.whole().low().equals(share.whole().high()));
        ObjectNode labels = JsonNodes.FACTORY.objectNode();
        metadata.path("labels").forEachEntry(labels::set);
        return new PodUsage(metadata.path("namespace").asString(""), metadata.path("name").asString(""),
                pod.path("spec").path("nodeName").asString(""), SimulatedUsage.isRunning(pod),
                SHARED.intern(constant
                        ? new Shared(labels, containers(shares, Instant.EPOCH), List.of())
                        : new Shared(labels, null, shares)));
    }

    /** Returns the field {@code containers} of the pod's metrics, which must not be modified. */
    ArrayNode containers(Instant now) {
        return shared.constant != null ? shared.constant : containers(shared.shares, now);
    }

    private static ArrayNode containers(List<List<SimulatedUsage.Share>> shares, Instant now) {
        ArrayNode containers = JsonNodes.FACTORY.arrayNode();
        Map<String, ObjectNode> usages = new HashMap<>();
        Iterator<List<SimulatedUsage.Share>> ofResource = shares.iterator();
        for (SimulatedUsage usage : SimulatedUsage.values()) {
            for (SimulatedUsage.Share share : ofResource.next()) {
                usages.computeIfAbsent(share.container(),
                        name -> containers.addObject().put("name", name).putObject("usage"))
                        .put(usage.resource(), share.at(now).canonical());
            }
        }
        return containers;
    }
}
