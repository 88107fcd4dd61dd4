package io.myriad.apiserver.allocation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.value.IpAddresses;
import io.myriad.apiserver.registry.WriteHooks;

/**
 * Allocates the cluster IPs and node ports of Services when they are written, and releases those that are no longer
 * used. Allocations for writes that were not stored are released at once.
 */
public final class ServiceAllocation implements WriteHooks {
    private static final GroupVersionKind SERVICE = new GroupVersionKind("", "v1", "Service");
    private static final String HEADLESS = "None";

    private final AddressAllocator addresses;
    private final PortBitmap ports;

    public ServiceAllocation(AddressAllocator addresses, PortBitmap ports) {
        this.addresses = addresses;
        this.ports = ports;
    }

    @Override
    public Outcome beforeWrite(ObjectNode service, @Nullable ObjectNode old, boolean dryRun) {
        List<Runnable> undo = new ArrayList<>();
        List<Runnable> confirm = new ArrayList<>();
        try {
            addresses(service, old, dryRun, undo, confirm);
            nodePorts(service, old, dryRun, undo, confirm);
        } catch (StatusException e) {
            undo.forEach(Runnable::run);
            throw e;
        }
        return new Allocations(service.path("spec"), confirm, undo);
    }

    /** The pending allocations for a Service with this spec. */
    private record Allocations(JsonNode spec, List<Runnable> confirm, List<Runnable> undo) implements Outcome {
        @Override
        public void decided(boolean stored) {
            (stored ? confirm : undo).forEach(Runnable::run);
        }

        /** Keeps the allocations if the Service cannot be read, since two Services must never share them. */
        @Override
        public void unknown(Supplier<@Nullable ObjectNode> current) {
            ObjectNode stored;
            try {
                stored = current.get();
            } catch (StatusException unreachable) {
                return;
            }
            decided(stored != null && clusterIps(stored.path("spec")).equals(clusterIps(spec))
                    && nodePorts(stored.path("spec")).equals(nodePorts(spec)));
        }
    }

    /** Allocates a cluster IP for each of the Service's IP families, which the strategy has defaulted and validated. */
    private void addresses(ObjectNode service, @Nullable ObjectNode old, boolean dryRun, List<Runnable> undo,
            List<Runnable> confirm) {
        ObjectNode spec = service.withObjectProperty("spec");
        List<String> held = old == null ? List.of() : clusterIps(old.path("spec"));
        List<String> wanted = new ArrayList<>(clusterIps(spec));
        // Validation rejects changing a cluster IP, and changing from or to headless.
        if (!spec.path("type").stringValue("").equals("ExternalName") && !isHeadless(spec)
                && (old == null || !isHeadless(old.path("spec")))) {
            JsonNode families = spec.path("ipFamilies");
            for (int i = held.size(); i < families.size(); i++) {
                if (i < wanted.size()) {
                    reserve(service, wanted.get(i), dryRun, undo);
                } else {
                    wanted.add(allocate(service, families.path(i).stringValue(""), dryRun, undo));
                    ArrayNode all = spec.withArrayProperty("clusterIPs").add(wanted.getLast());
                    spec.set("clusterIP", all.path(0));
                }
            }
        }
        if (!dryRun) {
            held.stream().filter(address -> !wanted.contains(address))
                    .forEach(address -> confirm.add(() -> addresses.release(address)));
        }
    }

    private String allocate(ObjectNode service, String family, boolean dryRun, List<Runnable> undo) {
        if (dryRun) {
            return addresses.findFree(family);
        }
        String namespace = service.path("metadata").path("namespace").stringValue("");
        String name = service.path("metadata").path("name").stringValue("");
        try {
            String given = addresses.allocate(family, namespace, name);
            undo.add(() -> addresses.release(given));
            return given;
        } catch (StatusException e) {
            // An invalid Service name is first detected here, by the validation of the IPAddress's parentRef.
            if (e.status().reason() == StatusReason.INVALID) {
                throw invalid(name, "spec.clusterIPs", "", "failed to allocate IP: " + e.getMessage());
            }
            throw e;
        }
    }

    private void reserve(ObjectNode service, String address, boolean dryRun, List<Runnable> undo) {
        String namespace = service.path("metadata").path("namespace").stringValue("");
        String name = service.path("metadata").path("name").stringValue("");
        String failed = "failed to allocate IP " + address + ": ";
        switch (dryRun ? addresses.probe(address) : addresses.reserve(address, namespace, name)) {
            case RESERVED -> {
                if (!dryRun) {
                    undo.add(() -> addresses.release(address));
                }
            }
            // Left by an interrupted write, or owned by an existing Service of this name: do not release it on failure.
            case HELD -> {}
            case TAKEN -> throw invalid(name, "spec.clusterIPs", address,
                    failed + "provided IP is already allocated");
            case OUT_OF_RANGE -> throw invalid(name, "spec.clusterIPs", address,
                    failed + "the provided network does not match the current range");
        }
    }

    private static boolean isHeadless(JsonNode spec) {
        return spec.path("clusterIP").stringValue("").equals(HEADLESS);
    }

    /** Returns the cluster IPs that a Service with this spec holds, in canonical form. */
    public static List<String> clusterIps(JsonNode spec) {
        return spec.path("clusterIPs").valueStream().map(address -> IpAddresses.tryParseLegacy(address.stringValue("")))
                .filter(Objects::nonNull).map(IpAddresses::format).toList();
    }

    private void nodePorts(ObjectNode service, @Nullable ObjectNode old, boolean dryRun, List<Runnable> undo,
            List<Runnable> confirm) {
        ObjectNode spec = service.withObjectProperty("spec");
        Set<Integer> held = old == null ? new HashSet<>() : nodePorts(old.path("spec"));
        Set<Integer> kept = new HashSet<>();
        if (usesNodePorts(spec)) {
            String name = service.path("metadata").path("name").stringValue("");
            int index = 0;
            for (JsonNode port : spec.path("ports")) {
                int wanted = port.path("nodePort").intValue(0);
                if (wanted == 0 && old == null && allocates(spec)) {
                    wanted = nodePort(spec, port.path("port").intValue(0));
                    if (wanted != 0) {
                        ((ObjectNode) port).put("nodePort", wanted);
                    }
                }
                if (wanted != 0) {
                    reserve(name, "spec.ports[" + index + "].nodePort", wanted, held, kept, dryRun, undo);
                    kept.add(wanted);
                } else if (allocates(spec)) {
                    int given = allocate(dryRun, undo);
                    ((ObjectNode) port).put("nodePort", given);
                    kept.add(given);
                }
                index++;
            }
        }
        healthPort(service, old, held, kept, dryRun, undo);
        for (int port : held) {
            if (!dryRun && !kept.contains(port)) {
                confirm.add(() -> ports.release(port));
            }
        }
    }

    /**
     * Returns the node port already assigned to this port number, or 0. TCP and UDP ports of a new Service share it.
     */
    private static int nodePort(JsonNode spec, int number) {
        for (JsonNode port : spec.path("ports")) {
            int given = port.path("nodePort").intValue(0);
            if (given != 0 && port.path("port").intValue(0) == number) {
                return given;
            }
        }
        return 0;
    }

    private void reserve(String name, String field, int port, Set<Integer> held, Set<Integer> kept, boolean dryRun,
            List<Runnable> undo) {
        // Two ports of a Service may share a node port if their protocols differ.
        if (held.contains(port) || kept.contains(port)) {
            return;
        }
        if (!ports.inRange(port)) {
            throw invalid(name, field, port, "provided port is not in the valid range");
        }
        if (dryRun ? ports.isTaken(port) : !ports.reserve(port)) {
            throw invalid(name, field, port, "provided port is already allocated");
        }
        if (!dryRun) {
            undo.add(() -> ports.release(port));
        }
    }

    private int allocate(boolean dryRun, List<Runnable> undo) {
        int given = ports.allocate();
        if (dryRun) {
            ports.release(given);
        } else {
            undo.add(() -> ports.release(given));
        }
        return given;
    }

    private void healthPort(ObjectNode service, @Nullable ObjectNode old, Set<Integer> held, Set<Integer> kept,
            boolean dryRun, List<Runnable> undo) {
        ObjectNode spec = service.withObjectProperty("spec");
        if (!hasHealthPort(spec)) {
            return;
        }
        int wanted = spec.path("healthCheckNodePort").intValue(0);
        if (wanted == 0) {
            int given = allocate(dryRun, undo);
            spec.put("healthCheckNodePort", given);
            kept.add(given);
        } else if (old != null && hasHealthPort(old.path("spec"))) {
            // Keep the old port; validation rejects any change.
            kept.add(old.path("spec").path("healthCheckNodePort").intValue(0));
        } else {
            String name = service.path("metadata").path("name").stringValue("");
            reserve(name, "spec.healthCheckNodePort", wanted, held, kept, dryRun, undo);
            kept.add(wanted);
        }
    }

    private static boolean hasHealthPort(JsonNode spec) {
        return spec.path("type").stringValue("").equals("LoadBalancer")
                && spec.path("externalTrafficPolicy").stringValue("").equals("Local");
    }

    private static boolean usesNodePorts(JsonNode spec) {
        String type = spec.path("type").stringValue("");
        return type.equals("NodePort") || type.equals("LoadBalancer");
    }

    private static boolean allocates(JsonNode spec) {
        return !spec.path("type").stringValue("").equals("LoadBalancer")
                || spec.path("allocateLoadBalancerNodePorts").booleanValue(true);
    }

    /** Returns the node ports that a Service with this spec holds. */
    public static Set<Integer> nodePorts(JsonNode spec) {
        Set<Integer> result = new HashSet<>();
        for (JsonNode port : spec.path("ports")) {
            int number = port.path("nodePort").intValue(0);
            if (number != 0) {
                result.add(number);
            }
        }
        int health = spec.path("healthCheckNodePort").intValue(0);
        if (health != 0) {
            result.add(health);
        }
        return result;
    }

    @Override
    public void afterDelete(ObjectNode service) {
        clusterIps(service.path("spec")).forEach(addresses::release);
        nodePorts(service.path("spec")).forEach(ports::release);
    }

    private static StatusException invalid(String name, String field, Object value, String detail) {
        return new StatusException(Status.invalid(SERVICE, name, List.of(FieldError.invalid(field, value, detail))));
    }
}
