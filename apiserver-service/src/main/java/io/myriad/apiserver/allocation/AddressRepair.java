package io.myriad.apiserver.allocation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

import tools.jackson.databind.JsonNode;

import io.myriad.apiserver.registry.RegistryWriter;
import io.myriad.apiserver.registry.ServedResource;
/**
 * Makes the IPAddress objects match the Services. A request creates its IPAddress before its Service, so an unused one
 * is deleted only if it has kept its resource version for longer than a request may take. Not thread-safe.
 */
final class AddressRepair {
    private static final String CONTROLLER = "ipallocator-repair-controller";

    /**
     * The relevant fields of an IPAddress.
     *
     * @param managed whether its label assigns it to this allocator
     * @param service the name of its parent; empty if that is not a Service
     */
    private record Address(String name, String uid, long version, boolean managed, String namespace, String service) {
        static Address of(JsonNode object) {
            JsonNode metadata = object.path("metadata");
            JsonNode parent = object.path("spec").path("parentRef");
            boolean isService = parent.path("group").asString("").isEmpty()
                    && parent.path("resource").asString("").equals("services");
            return new Address(metadata.path("name").asString(""), metadata.path("uid").asString(""),
                    Long.parseLong(metadata.path("resourceVersion").asString("")),
                    metadata.path("labels").path(AddressObjects.MANAGED_BY).asString("").equals(AddressObjects.MANAGER),
                    parent.path("namespace").asString(""), isService ? parent.path("name").asString("") : "");
        }

        boolean belongsTo(ServiceSummary holder) {
            return namespace.equals(holder.namespace()) && service.equals(holder.name());
        }
    }

    private final AddressObjects allocator;
    private final Summaries<Address> addresses;
    private final RegistryWriter writer;
    private final RepairEvents events;
    private final LongSupplier nanoTime;
    private final Map<Address, Long> unusedSince = new HashMap<>();

    AddressRepair(AddressObjects allocator, ServedResource resource, RegistryWriter writer, RepairEvents events,
            LongSupplier nanoTime) {
        this.allocator = allocator;
        this.addresses = new Summaries<>(resource, Address::of);
        this.writer = writer;
        this.events = events;
        this.nanoTime = nanoTime;
    }

    /**
     * Creates the missing IPAddresses, corrects wrong ones, and deletes leaked ones.
     *
     * @param cutoffNanos requests that were in flight at this time had ended before the Services were listed
     * @return whether nothing is left to examine
     */
    boolean run(Collection<ServiceSummary> services, long cutoffNanos) {
        Map<String, List<ServiceSummary>> holders = new HashMap<>();
        List<AddressRange> ranges = allocator.allRanges();
        for (ServiceSummary service : services) {
            service.clusterIps().forEach((name, address) -> {
                holders.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(service);
                if (ranges.stream().noneMatch(range -> range.contains(address))) {
                    warn(service, "ClusterIPOutOfRange", "Cluster IP [" + AddressObjects.family(name) + "]: " + name
                            + " is not within any configured Service CIDR; please recreate service");
                }
            });
        }
        Set<Address> unused = new HashSet<>();
        for (Address address : addresses.list()) {
            List<ServiceSummary> users = holders.remove(address.name);
            if (users != null) {
                check(address, users);
            } else if (address.managed) {
                unused.add(address);
            }
        }
        holders.forEach((name, users) -> allocate(name, users.getFirst()));
        unusedSince.keySet().retainAll(unused);
        for (Address address : unused) {
            if (cutoffNanos - unusedSince.computeIfAbsent(address, _ -> nanoTime.getAsLong()) > 0) {
                free(address);
            }
        }
        return unused.isEmpty();
    }

    private void check(Address address, List<ServiceSummary> users) {
        ServiceSummary owner = users.stream().filter(address::belongsTo).findFirst().orElse(users.getFirst());
        String family = AddressObjects.family(address.name);
        if (!(address.managed && address.belongsTo(owner))
                && allocator.isAssigned(address.name, owner.namespace(), owner.name()) && delete(address)
                && allocator.create(address.name, owner.namespace(), owner.name())) {
            warn(owner, "ClusterIPNotAllocated", "the ClusterIP [" + family + "]: " + address.name + " for Service "
                    + owner.namespace() + "/" + owner.name() + " has a wrong reference; repairing");
        }
        for (ServiceSummary user : users) {
            if (!user.equals(owner)) {
                warn(user, "ClusterIPAlreadyAllocated", "Cluster IP [" + family + "]:" + address.name
                        + " was assigned to multiple services; please recreate service");
            }
        }
    }

    /** The Service is read again, since it may have been deleted between the two lists. */
    private void allocate(String address, ServiceSummary service) {
        if (allocator.isAssigned(address, service.namespace(), service.name())
                && allocator.create(address, service.namespace(), service.name())) {
            warn(service, "ClusterIPNotAllocated",
                    "Cluster IP [" + AddressObjects.family(address) + "]: " + address + " is not allocated; repairing");
        }
    }

    private void free(Address address) {
        if (delete(address)) {
            events.add(new RepairEvents.Warning(CONTROLLER, "IPAddressAllocation",
                    new RepairEvents.Subject("networking.k8s.io/v1", "IPAddress", "", address.name, address.uid),
                    "IPAddressNotAllocated", "IPAddress: " + address.name + " for Service " + address.namespace + "/"
                            + address.service + " appears to have leaked: cleaning up"));
        }
    }

    private boolean delete(Address address) {
        return AddressObjects
                .unlessChanged(() -> writer.deleteVersion(AddressObjects.ADDRESSES, address.name, address.version));
    }

    private void warn(ServiceSummary service, String reason, String message) {
        events.add(new RepairEvents.Warning(CONTROLLER, "ClusterIPAllocation", service.subject(), reason, message));
    }
}
