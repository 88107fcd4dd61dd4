package io.myriad.hollow.model;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import io.myriad.api.value.Quantity;
import io.myriad.hollow.preflight.PodChecks;
import io.myriad.model.simulation.QuantityWave;

/**
 * The parts of a pod's spec that a simulated kubelet uses. The pods of one controller share an instance.
 *
 * @param containers all containers in the order in which they start: init, regular, then ephemeral ones
 * @param initCount the number of init containers, including sidecars
 * @param hostNetwork whether the pod uses its node's IP
 * @param windows whether {@code spec.os} names Windows
 * @param activeDeadlineSeconds the pod's active deadline, or -1
 * @param graceMillis {@code terminationGracePeriodSeconds}
 * @param resources the pod's total requests and limits
 * @param requests the total requests as numbers
 * @param memoryLimit the pod-level memory limit, or 0
 * @param references the objects that the pod's volumes require
 * @param hostPorts the host ports that the pod uses
 * @param checks what is wrong with its volumes and its sandbox
 */
public record PodSpec(List<Container> containers, int initCount, boolean hostNetwork, boolean windows,
        long activeDeadlineSeconds, long graceMillis, int priority, JsonNode resources, List<Request> requests,
        long memoryLimit, Behavior behavior, List<Reference> references, List<HostPort> hostPorts, PodChecks checks) {
    /** Placeholder for a spec that cannot be decoded. */
    static final PodSpec EMPTY = new PodSpec(List.of(), 0, false, false, -1, 0, 0, MissingNode.getInstance(), List.of(),
            0, Behavior.DEFAULT, List.of(), List.of(), PodChecks.PASSED);

    /** The lowest priority of the system-critical priority classes. */
    private static final int CRITICAL_PRIORITY = 2_000_000_000;

    /** A positive resource request: millicores for {@code cpu}, otherwise whole units. */
    public record Request(String resource, long amount) {
        private static final List<String> FIRST = List.of("cpu", "memory", "ephemeral-storage");

        /** Reads a resource list, in the order in which the kubelet checks it. */
        static List<Request> allOf(JsonNode requests) {
            return Stream.concat(FIRST.stream(), requests.propertyNames().stream()).distinct()
                    .map(name -> new Request(name, amount(name, requests))).filter(request -> request.amount > 0)
                    .toList();
        }

        /** Returns the amount of a resource in a resource list, or 0. */
        public static long amount(String resource, JsonNode list) {
            Quantity quantity = Quantity.parse(list.path(resource).asString("0"));
            return resource.equals("cpu") ? quantity.milliValue() : quantity.value();
        }
    }

    public long requested(String resource) {
        for (int i = 0; i < requests.size(); i++) {
            if (requests.get(i).resource.equals(resource)) {
                return requests.get(i).amount;
            }
        }
        return 0;
    }

    /** Returns the simulated memory usage in bytes: the annotated one, or else half of the requests. */
    public long memoryUsage(Instant time) {
        QuantityWave annotated = behavior.memory();
        return annotated == null ? requested("memory") / 2 : annotated.at(time).value();
    }

    /** Whether the pod is exempt from node-pressure eviction. */
    public boolean isCritical() {
        return priority >= CRITICAL_PRIORITY;
    }

    public boolean isBestEffort() {
        return Stream.of("requests", "limits").map(resources::path)
                .allMatch(list -> Request.amount("cpu", list) == 0 && Request.amount("memory", list) == 0);
    }

    /** Whether the container is the first init container that is not a sidecar. */
    public boolean isFirstInit(Container container) {
        return containers.stream().filter(one -> one.kind() == Container.Kind.INIT).findFirst()
                .filter(first -> first.name().equals(container.name())).isPresent();
    }

    /** Whether both specs give the pod and each of its containers the same resources. */
    public boolean hasResourcesOf(PodSpec other) {
        return resources.equals(other.resources)
                && IntStream.range(0, Math.min(containers.size(), other.containers.size()))
                        .allMatch(i -> containers.get(i).resources().equals(other.containers.get(i).resources()));
    }

    /** Returns this spec with the resources of another one, as allocated while a resize is pending. */
    public PodSpec withResourcesOf(PodSpec other) {
        return withResources(other.resources, other.memoryLimit,
                other.containers.stream().collect(Collectors.toMap(Container::name, Container::resources)));
    }

    /** @param ofContainers the resources by container name; other containers keep theirs */
    public PodSpec withResources(JsonNode total, long podMemoryLimit, Map<String, JsonNode> ofContainers) {
        List<Container> changed = containers.stream()
                .map(one -> one.withResources(ofContainers.getOrDefault(one.name(), one.resources()))).toList();
        return new PodSpec(changed, initCount, hostNetwork, windows, activeDeadlineSeconds, graceMillis, priority,
                total,
                Request.allOf(total.path("requests")), podMemoryLimit, behavior, references, hostPorts, checks);
    }
}
