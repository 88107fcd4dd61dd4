package io.myriad.store;

import java.time.Duration;
import java.util.List;

import ch.qos.logback.classic.Level;
import org.springframework.context.ConfigurableApplicationContext;

import io.myriad.management.PreparedService;
import io.myriad.management.ServiceApplication;
import io.myriad.store.failpoint.Failpoints;
import io.myriad.store.server.member.StoreMember;

/** The store as a process of its own, or as a context among others. */
public final class StoreApplication {
    /** etcd's, which has no flag for it. */
    static final Duration LEASE_CHECKPOINT_INTERVAL = Duration.ofMinutes(5);

    private StoreApplication() {}

    /** Runs until the process is asked to end. */
    public static void main(String... arguments) {
        if (List.of(arguments).contains("--version")) {
            System.out.println("etcd Version: " + StoreMember.ETCD_VERSION);
            return;
        }
        ServiceApplication.main(StoreOptions.FLAGS, StoreApplication::prepare, arguments);
    }

    /** Starts the store and returns when it runs; throws with a message for the user if it cannot. */
    public static ConfigurableApplicationContext start(String... arguments) {
        return prepare(arguments).start();
    }

    /** As {@link #start(String...)}, with another time between checkpoints of leases, if there are any. */
    static ConfigurableApplicationContext start(Duration leaseCheckpointInterval, String... arguments) {
        return prepare(leaseCheckpointInterval, arguments).start();
    }

    /** Makes everything that {@link #start(String...) a start} needs; throws as that does. */
    public static PreparedService prepare(String... arguments) {
        return prepare(LEASE_CHECKPOINT_INTERVAL, arguments);
    }

    private static PreparedService prepare(Duration leaseCheckpointInterval, String... arguments) {
        StoreOptions options = StoreOptions.parse(System.getenv(), leaseCheckpointInterval, arguments);
        try {
            Failpoints.start();
        } catch (IllegalArgumentException e) {
            throw new StoreStartException(String.valueOf(e.getMessage()));
        }
        // etcd's two levels above error stop the process; here they only say little.
        ServiceApplication.logLevel("io.myriad.store", Level.toLevel(options.logLevel(), Level.ERROR));
        if (options.valueStore() != null) {
            // It warns of itself; what is wrong with the server comes as exceptions.
            ServiceApplication.logLevel("io.lettuce", Level.ERROR);
        }
        return ServiceApplication.prepare("store", options.managementPort(),
                context -> StoreConfiguration.register(context, options));
    }
}
