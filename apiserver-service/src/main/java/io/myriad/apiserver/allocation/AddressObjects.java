package io.myriad.apiserver.allocation;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.IpAddresses;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.isolation.RacingWrite;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.StorageStatus;

/**
 * Allocates cluster IPs by creating an IPAddress object for each: the store allows only one object with that name, so
 * servers need no shared bitmap, and clients can see who uses which address (KEP-1880).
 */
public final class AddressObjects implements AddressAllocator {
    static final GroupVersionResource SERVICES = new GroupVersionResource("", "v1", "services");
    static final GroupVersionResource ADDRESSES = new GroupVersionResource("networking.k8s.io", "v1",
            "ipaddresses");
    static final GroupVersionResource SERVICE_CIDRS = new GroupVersionResource("networking.k8s.io", "v1",
            "servicecidrs");
    /** The number of random picks before the range is searched sequentially. */
    private static final int RANDOM_TRIES = 16;
    /** The attempts to reserve an address whose IPAddress others change concurrently. */
    private static final int RESERVE_TRIES = 8;
    private static final String REUSED = "myriad.io/reused-version";
    static final String MANAGED_BY = "ipaddress.kubernetes.io/managed-by";
    static final String MANAGER = "ipallocator.k8s.io";

    private final List<AddressRange> configured;
    private final ObjectLookup lookup;
    private final ObjectWriter writer;
    private final RandomGenerator random;

    /** @param configured the ranges of {@code --service-cluster-ip-range} */
    public AddressObjects(List<AddressRange> configured, ObjectLookup lookup, ObjectWriter writer,
            RandomGenerator random) {
        this.configured = List.copyOf(configured);
        this.lookup = lookup;
        this.writer = writer;
        this.random = random;
    }

    @Override
    public String allocate(String family, String namespace, String service) {
        return search(family, service, address -> create(address, namespace, service));
    }

    @Override
    public String findFree(String family) {
        return search(family, "", address -> true);
    }

    private String search(String family, String service, Predicate<String> take) {
        return first(range -> range.family().equals(family) ? search(range, take) : Optional.empty())
                .orElseThrow(() -> new StatusException(Status
                        .internal("failed to allocate a serviceIP for Service \"" + service + "\": range is full")));
    }

    private Optional<String> search(AddressRange range, Predicate<String> take) {
        int size = range.size();
        int lowerBand = range.staticBandSize();
        // The sequential search also starts in the upper (dynamic) band and wraps around to the lower (static) one.
        for (long i = size == 0 ? 0 : -RANDOM_TRIES; i < size; i++) {
            String address = range.address(i < 0 ? range.randomIndex(random) : (int) ((lowerBand + i) % size) + 1);
            if (seemsFree(address) && take.test(address)) {
                return Optional.of(address);
            }
        }
        return Optional.empty();
    }

    private boolean seemsFree(String address) {
        try {
            return lookup.cached(ADDRESSES, "", address) == null;
        } catch (StorageStatus.UnreadableException e) {
            return false;
        }
    }

    /** Tries the configured ranges, then those of ServiceCIDRs that are ready. */
    private <T> Optional<T> first(Function<AddressRange, Optional<T>> attempt) {
        return first(configured, attempt).or(() -> first(additionalRanges(AddressObjects::isReady), attempt));
    }

    private static <T> Optional<T> first(List<AddressRange> ranges, Function<AddressRange, Optional<T>> attempt) {
        return ranges.stream().map(attempt).filter(Optional::isPresent).findFirst().flatMap(found -> found);
    }

    private List<AddressRange> additionalRanges(Predicate<JsonNode> included) {
        return lookup.select(SERVICE_CIDRS, "", "", "").stream().filter(included)
                .flatMap(object -> object.path("spec").path("cidrs").valueStream())
                .map(cidr -> AddressRange.parse(cidr.asString(""))).filter(range -> !configured.contains(range))
                .distinct().toList();
    }

    private static boolean isReady(JsonNode serviceCidr) {
        return !serviceCidr.path("metadata").has("deletionTimestamp") && serviceCidr.path("status").path("conditions")
                .valueStream().noneMatch(condition -> condition.path("type").asString("").equals("Ready")
                        && !condition.path("status").asString("").equals("True"));
    }

    private boolean isInRange(String text) {
        InetAddress address = IpAddresses.parse(text);
        return first(range -> Optional.of(range).filter(one -> one.contains(address))).isPresent();
    }

    /** Returns the canonical form of an address, which is the name of its IPAddress object. */
    private static String canonical(String address) {
        return IpAddresses.format(IpAddresses.parse(address));
    }

    /** Returns the IPAddress that allocates an address to a Service. */
    public static ObjectNode manifest(String address, String namespace, String service) {
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", "networking.k8s.io/v1").put("kind",
                "IPAddress");
        ObjectNode metadata = object.putObject("metadata").put("name", address);
        metadata.putObject("labels")
                .put("ipaddress.kubernetes.io/ip-family", family(address))
                .put(MANAGED_BY, MANAGER);
        object.putObject("spec").putObject("parentRef").put("resource", "services").put("namespace", namespace)
                .put("name", service);
        return object;
    }

    static String family(String address) {
        return address.indexOf(':') < 0 ? "IPv4" : "IPv6";
    }

    /** Whether a Service has a cluster IP, according to a consistent read. */
    boolean isAssigned(String address, String namespace, String service) {
        ObjectNode current = lookup.current(SERVICES, namespace, service);
        return current != null && ServiceAllocation.clusterIps(current.path("spec")).contains(address);
    }

    /** Returns the configured ranges and those of all ServiceCIDRs, including terminating ones. */
    List<AddressRange> allRanges() {
        return Stream.concat(configured.stream(), additionalRanges(_ -> true).stream()).toList();
    }

    /** Creates an IPAddress; returns false if it exists. */
    boolean create(String address, String namespace, String service) {
        try {
            writer.create(ADDRESSES, "", manifest(address, namespace, service));
            return true;
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.ALREADY_EXISTS) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public Reservation reserve(String address, String namespace, String service) {
        if (!isInRange(address)) {
            return Reservation.OUT_OF_RANGE;
        }
        String name = canonical(address);
        for (int i = 0; i < RESERVE_TRIES; i++) {
            if (create(name, namespace, service)) {
                return Reservation.RESERVED;
            }
            ObjectNode holder = lookup.current(ADDRESSES, "", name);
            if (holder == null) {
                continue;
            }
            JsonNode parent = holder.path("spec").path("parentRef");
            if (!parent.path("namespace").stringValue("").equals(namespace)
                    || !parent.path("name").stringValue("").equals(service)) {
                return Reservation.TAKEN;
            }
            if (isAssigned(name, namespace, service) || reuse(holder)) {
                return Reservation.HELD;
            }
        }
        return Reservation.TAKEN;
    }

    /**
     * Gives the IPAddress of an interrupted request a new resource version, so that {@link AddressRepair} does not free
     * it as a leak. Returns false if it was changed or deleted first.
     */
    private boolean reuse(ObjectNode leftover) {
        ObjectNode metadata = leftover.withObjectProperty("metadata");
        metadata.withObjectProperty("annotations").set(REUSED, metadata.path("resourceVersion"));
        return unlessChanged(() -> writer.update(ADDRESSES, "", leftover));
    }

    /** Runs a conditional write; returns false if its object was changed or deleted first. */
    static boolean unlessChanged(Runnable write) {
        return RacingWrite.attempt(write, StatusReason.CONFLICT, StatusReason.NOT_FOUND);
    }

    @Override
    public Reservation probe(String address) {
        if (!isInRange(address)) {
            return Reservation.OUT_OF_RANGE;
        }
        return lookup.current(ADDRESSES, "", canonical(address)) == null ? Reservation.RESERVED : Reservation.TAKEN;
    }

    @Override
    public void release(String address) {
        try {
            writer.delete(ADDRESSES, "", canonical(address));
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
        }
    }
}
