package io.myriad.apiserver.allocation;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.google.common.base.Suppliers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.registry.RegistryWriter;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.ServedResource;

/** Repairs cluster IPs and node ports: at startup, after changes of Services and IPAddresses, and periodically. */
public final class AllocationRepair implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AllocationRepair.class);
    private static final String ACTION = "repair the allocations of Services";
    /** Upstream's period. */
    private static final Duration PERIOD = Duration.ofMinutes(3);
    /** The shortest time between two runs, and the period while an allocation has no Service. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final Summaries<ServiceSummary> services;
    private final AddressRepair addresses;
    private final PortRepair ports;
    private final RepairEvents events;
    private final Duration requestTimeout;
    private final LongSupplier nanoTime;
    private final List<LocalInformer> informers;
    private final ReconcileLoop loop = new ReconcileLoop(ACTION, RETRY, this::run).atMostEvery(MIN_INTERVAL);
    private long periodStartNanos;

    /** The request timeout is the longest time between an allocation and the write of its Service. */
    public AllocationRepair(ResourceCatalog.State catalog, AddressObjects allocator, PortBitmap bitmap,
            RegistryWriter writer, Duration requestTimeout, InstantSource clock, LongSupplier nanoTime) {
        ServedResource serviceResource = served(catalog, AddressObjects.SERVICES);
        ServedResource addressResource = served(catalog, AddressObjects.ADDRESSES);
        this.services = new Summaries<>(serviceResource, ServiceSummary::of);
        this.events = new RepairEvents(writer, clock);
        this.addresses = new AddressRepair(allocator, addressResource, writer, events, nanoTime);
        this.ports = new PortRepair(bitmap, events, nanoTime);
        this.requestTimeout = requestTimeout;
        this.nanoTime = nanoTime;
        this.periodStartNanos = nanoTime.getAsLong();
        this.informers = Stream.of(serviceResource, addressResource).map(resource -> new LocalInformer(
                resource.name().resource(), resource.storage(), LocalInformer.Handler.ofAny(loop::trigger))).toList();
    }

    private static ServedResource served(ResourceCatalog.State catalog, GroupVersionResource name) {
        return Optional.ofNullable(catalog.served(name)).orElseThrow(() -> new IllegalArgumentException(
                "the allocation of cluster IPs requires " + name.groupResource()
                        + "; enable it with --runtime-config"));
    }

    /** Repairs once, so that a ready server hands out nothing that is in use, and continues in the background. */
    public void start() {
        Isolated.run(log, ACTION, this::repair);
        informers.forEach(LocalInformer::start);
        loop.start();
    }

    /** Returns the number of warnings that repairs have reported. */
    public long warnings() {
        return events.count();
    }

    /** Returns the delay until the next run. */
    Duration run() {
        if (nanoTime.getAsLong() - periodStartNanos >= PERIOD.toNanos()) {
            periodStartNanos = nanoTime.getAsLong();
            events.forget();
        }
        boolean complete = repair();
        events.flush();
        return complete ? PERIOD : MIN_INTERVAL;
    }

    private boolean repair() {
        long cutoffNanos = nanoTime.getAsLong() - requestTimeout.toNanos();
        // One list serves both. The ports' repair makes it, because it has to read the bitmap first.
        Supplier<Collection<ServiceSummary>> listed = Suppliers.memoize(services::list);
        boolean portsComplete;
        boolean addressesComplete;
        try {
            portsComplete = ports.run(listed, cutoffNanos);
        } finally {
            addressesComplete = addresses.run(listed.get(), cutoffNanos);
        }
        return portsComplete && addressesComplete;
    }

    @Override
    public void close() {
        informers.forEach(LocalInformer::close);
        loop.close();
    }
}
