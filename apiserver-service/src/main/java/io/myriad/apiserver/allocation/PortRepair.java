package io.myriad.apiserver.allocation;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.google.common.collect.Iterables;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
/**
 * Makes the bitmap of node ports match the Services. A request allocates its ports before it stores its Service, so an
 * unused port is freed only if the store's history shows it allocated, without interruption, for longer than a request
 * may take. Not thread-safe.
 */
final class PortRepair {
    private static final Logger log = LoggerFactory.getLogger(PortRepair.class);

    /** The time at which a port was first found unused, and the bitmap's revision then. */
    private record Observation(long nanos, long revision) {}

    private final PortBitmap bitmap;
    private final RepairEvents events;
    private final LongSupplier nanoTime;
    private final Map<Integer, Observation> unusedSince = new HashMap<>();

    PortRepair(PortBitmap bitmap, RepairEvents events, LongSupplier nanoTime) {
        this.bitmap = bitmap;
        this.events = events;
        this.nanoTime = nanoTime;
    }

    /**
     * Allocates the missing ports, and frees leaked ones.
     *
     * @param services lists the Services consistently
     * @param cutoffNanos requests that were in flight at this time have ended
     * @return whether nothing is left to examine
     */
    boolean run(Supplier<Collection<ServiceSummary>> services, long cutoffNanos) {
        // Read before the Services, so that any later allocation or release makes the write fail.
        PortBitmap.State stored = bitmap.read();
        Map<Integer, ServiceSummary> owners = owners(services.get());
        List<Integer> missing = owners.keySet().stream()
                .filter(port -> bitmap.inRange(port) && !stored.taken().testBit(port)).toList();
        Set<Integer> unused = IntStream.range(0, stored.taken().bitLength()).filter(stored.taken()::testBit).boxed()
                .filter(port -> !owners.containsKey(port)).collect(Collectors.toSet());
        List<Integer> leaked = leaked(unused, stored, cutoffNanos);
        BigInteger repaired = stored.taken();
        for (int port : Iterables.concat(missing, leaked)) {
            repaired = repaired.flipBit(port);
        }
        if (!repaired.equals(stored.taken()) && !bitmap.replace(stored, repaired)) {
            return false;
        }
        missing.forEach(port -> warn(Objects.requireNonNull(owners.get(port)), "PortNotAllocated",
                "Port " + port + " is not allocated; repairing"));
        if (!leaked.isEmpty()) {
            log.warn("Released node ports that no Service uses: {}", leaked);
        }
        return unused.isEmpty();
    }

    private Map<Integer, ServiceSummary> owners(Collection<ServiceSummary> services) {
        Map<Integer, ServiceSummary> owners = new HashMap<>();
        for (ServiceSummary service : services) {
            for (int port : service.nodePorts()) {
                if (owners.putIfAbsent(port, service) != null) {
                    warn(service, "PortAlreadyAllocated",
                            "Port " + port + " was assigned to multiple services; please recreate service");
                } else if (!bitmap.inRange(port)) {
                    warn(service, "PortOutOfRange", "Port " + port + " is not within the port range " + bitmap.range()
                            + "; please recreate service");
                }
            }
        }
        return owners;
    }

    private List<Integer> leaked(Set<Integer> unused, PortBitmap.State stored, long cutoffNanos) {
        Observation now = new Observation(nanoTime.getAsLong(), stored.revision());
        Map<Long, BigInteger> takenSince = new HashMap<>();
        List<Integer> leaked = new ArrayList<>();
        unusedSince.keySet().retainAll(unused);
        for (int port : unused) {
            Observation first = unusedSince.computeIfAbsent(port, _ -> now);
            if (cutoffNanos - first.nanos <= 0) {
                continue;
            }
            if (takenSince.computeIfAbsent(first.revision, since -> bitmap.takenSince(since, stored)).testBit(port)) {
                leaked.add(port);
                // If the write conflicts, the next run reads only the newer history.
                unusedSince.put(port, new Observation(first.nanos, stored.revision()));
            } else {
                unusedSince.put(port, now);
            }
        }
        return leaked;
    }

    private void warn(ServiceSummary service, String reason, String message) {
        events.add(new RepairEvents.Warning("portallocator-repair-controller", "PortAllocation", service.subject(),
                reason, message));
    }
}
