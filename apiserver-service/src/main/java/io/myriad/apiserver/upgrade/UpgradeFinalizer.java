package io.myriad.apiserver.upgrade;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.store.api.upgrade.UpgradeGrpc;
import io.myriad.store.api.upgrade.UpgradeRequest;
import io.myriad.store.api.upgrade.UpgradeStatus;

/**
 * Lets a store use the data format of its version, once its members, this server, and the leaders of the controllers
 * and the scheduler have been healthy for {@link #HEALTHY_FOR}. Until then the upgrade can be rolled back.
 */
public final class UpgradeFinalizer implements ReconcileLoop.Task {
    /** The time between two observations. A leader renews its Lease many times meanwhile. */
    public static final Duration PERIOD = Duration.ofMinutes(1);
    static final Duration HEALTHY_FOR = Duration.ofHours(24);
    /** The time between two checks while there is nothing to finalize. The store may be upgraded later. */
    private static final Duration IDLE_PERIOD = Duration.ofMinutes(30);
    private static final List<String> LEADERS = List.of("kube-controller-manager", "kube-scheduler");
    private static final Logger log = LoggerFactory.getLogger(UpgradeFinalizer.class);

    private final Supplier<UpgradeGrpc.UpgradeBlockingStub> store;
    private final Function<String, KeyValueStore.@Nullable KeyValue> leases;
    private final BooleanSupplier ready;
    private final LongSupplier nanoTime;
    private final HealthyPeriod healthy = new HealthyPeriod();

    /**
     * @param leases reads a Lease of {@code kube-system} by its name; null if the cluster does not have that leader
     * @param ready whether this server is healthy
     */
    public UpgradeFinalizer(Supplier<UpgradeGrpc.UpgradeBlockingStub> store,
            Function<String, KeyValueStore.@Nullable KeyValue> leases, BooleanSupplier ready, LongSupplier nanoTime) {
        this.store = store;
        this.leases = leases;
        this.ready = ready;
        this.nanoTime = nanoTime;
    }

    @Override
    public Duration run() {
        try {
            return observe();
        } catch (RuntimeException e) {
            healthy.interrupt();
            if (e instanceof StatusRuntimeException failure
                    && failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return IDLE_PERIOD; // etcd finalizes its upgrades itself
            }
            throw e;
        }
    }

    private Duration observe() {
        UpgradeStatus status = store.get().status(UpgradeRequest.getDefaultInstance());
        if (status.getFormat() >= status.getLatestFormat()) {
            healthy.interrupt();
            return status.getObstaclesCount() == 0 ? IDLE_PERIOD : PERIOD;
        }
        Duration period = healthy.observe(nanoTime.getAsLong(), status.getObstaclesCount() == 0 && ready.getAsBoolean(),
                leaseRevisions());
        if (period.compareTo(HEALTHY_FOR) >= 0) {
            log.info("Finalized the upgrade after {} healthy hours: the store's data format is {}", period.toHours(),
                    store.get().finalize(UpgradeRequest.getDefaultInstance()).getFormat());
        }
        return PERIOD;
    }

    private Map<String, Long> leaseRevisions() {
        Map<String, Long> revisions = new HashMap<>();
        for (String name : LEADERS) {
            KeyValueStore.KeyValue lease = leases.apply(name);
            if (lease != null) {
                revisions.put(name, lease.revision());
            }
        }
        return revisions;
    }
}
