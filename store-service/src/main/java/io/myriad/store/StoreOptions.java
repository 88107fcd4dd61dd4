package io.myriad.store;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.flags.FlagTable;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;
import io.myriad.store.server.options.ClientLimits;
import io.myriad.store.server.options.FeatureGates;
import io.myriad.store.server.options.MemberOptions;
import io.myriad.store.value.ValueStoreOptions;

/**
 * What the store is told by its flags, which are in {@code flags.txt}. Each can also be given as a variable {@code ETCD_NAME_IN_CAPITALS}, over which the flag wins.
 *
 * @param name of this member
 * @param dataDirectory where everything is kept
 * @param logDirectory where the log is; null: in the data directory
 * @param cluster the cluster that the member begins or joins
 * @param listen where who is served
 * @param tls how connections are protected
 * @param clients what clients may take
 * @param member how the member works
 * @param valueStore where values are kept; null: in the page file
 * @param bcryptCost rounds of hashing a password, as a power of two
 * @param logLevel the least severity that is logged
 * @param managementPort the port of health and metrics of the process on the loopback; 0 for none
 */
record StoreOptions(String name, Path dataDirectory, @Nullable Path logDirectory, ClusterOptions cluster,
        ListenOptions listen, TlsOptions tls, ClientLimits clients, MemberOptions member,
        @Nullable ValueStoreOptions valueStore, int bcryptCost, String logLevel, int managementPort) {

    static final FlagTable FLAGS = FlagTable.of(StoreOptions.class, "store-service",
            "Stores keys and values with etcd's API. Each flag can be given as a variable ETCD_NAME_IN_CAPITALS too.");
    private static final String CONFIG_FILE = "--config-file";
    private static final String VALUE_STORE = "--value-store";

    /** Reads variables and a command line, or the file that they name. */
    static StoreOptions parse(Map<String, String> environment, Duration leaseCheckpointInterval, String... arguments) {
        List<String> all = new ArrayList<>(FLAGS.variables("ETCD_", environment));
        all.addAll(List.of(arguments));
        Flags flags = FLAGS.parse(all.toArray(String[]::new));
        Path file = flags.file(CONFIG_FILE);
        return of(file == null ? flags : FLAGS.parse(ConfigFile.flags(file)), leaseCheckpointInterval);
    }

    /** @param leaseCheckpointInterval after how long it is written down what leases have left, if that is wanted; etcd has no flag for it */
    static StoreOptions of(Flags flags, Duration leaseCheckpointInterval) {
        String name = flags.text("--name");
        Path data = flags.file("--data-dir");
        Path dataDirectory = data == null ? Path.of(name + ".etcd") : data;
        TlsOptions tls = TlsOptions.of(flags, dataDirectory.resolve(DataDirectory.FIXTURES));
        FeatureGates gates = FeatureGates.of(flags.text("--feature-gates"));
        flags.choice("--logger", "zap");
        for (String output : flags.list("--log-outputs")) {
            Flags.oneOf("--log-outputs", output, "default", "stderr", "stdout");
        }
        return new StoreOptions(name, dataDirectory, flags.file("--wal-dir"), ClusterOptions.of(flags, gates, name),
                ListenOptions.of(flags, tls), tls, ClientLimits.of(flags),
                MemberOptions.of(flags, gates, leaseCheckpointInterval, tls.clients().clientCertificates()),
                valueStore(flags),
                flags.integer("--bcrypt-cost", 4, 31),
                flags.choice("--log-level", "debug", "info", "warn", "error", "panic", "fatal"),
                flags.port("--management-port"));
    }

    /** The value may have a password, which is no part of a message. */
    private static @Nullable ValueStoreOptions valueStore(Flags flags) {
        String value = flags.text(VALUE_STORE);
        try {
            return value.isEmpty() ? null : ValueStoreOptions.parse(value);
        } catch (IllegalArgumentException e) {
            throw new InvalidFlagException("invalid value for " + VALUE_STORE + ": " + e.getMessage());
        }
    }
}
