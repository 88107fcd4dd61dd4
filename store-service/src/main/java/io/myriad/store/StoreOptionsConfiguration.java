package io.myriad.store;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;
import io.myriad.starter.flags.PropertyConversion;
import io.myriad.store.properties.AuthProperties;
import io.myriad.store.properties.ClientProperties;
import io.myriad.store.properties.ClusterProperties;
import io.myriad.store.properties.ListenProperties;
import io.myriad.store.properties.PeerTlsProperties;
import io.myriad.store.properties.ReplicationProperties;
import io.myriad.store.properties.StorageProperties;
import io.myriad.store.properties.StoreProperties;
import io.myriad.store.properties.TlsProperties;
import io.myriad.store.raft.RaftTiming;
import io.myriad.store.raft.ReplicationOptions;
import io.myriad.store.server.options.ClientLimits;
import io.myriad.store.server.options.CompactionOptions;
import io.myriad.store.server.options.CorruptionChecks;
import io.myriad.store.server.options.FeatureGates;
import io.myriad.store.server.options.LeaseOptions;
import io.myriad.store.server.options.MemberOptions;
import io.myriad.store.server.options.ReconfigurationOptions;
import io.myriad.store.server.options.RequestLimits;
import io.myriad.store.server.options.SpaceOptions;
import io.myriad.store.server.options.TokenSettings;
import io.myriad.store.value.ValueStoreOptions;

/** Converts the configuration properties into the options of the member, which do not depend on Spring. */
@Configuration(proxyBeanMethods = false)
@Import(PropertyConversion.class)
@EnableConfigurationProperties({AuthProperties.class, ClientProperties.class, ClusterProperties.class,
        ListenProperties.class, PeerTlsProperties.class, ReplicationProperties.class, StorageProperties.class,
        StoreProperties.class, TlsProperties.class})
final class StoreOptionsConfiguration {
    /** Fixed in etcd, and no flag here; only tests set the property. */
    static final String LEASE_CHECKPOINT_INTERVAL = "myriad.testing.lease-checkpoint-interval";

    private static final Duration MIN_PROGRESS_INTERVAL = Duration.ofMillis(100);

    private final StoreProperties store;
    private final StorageProperties storage;
    private final ClientProperties clients;
    private final AuthProperties auth;
    private final Flags flags;
    private final FeatureGates gates;

    StoreOptionsConfiguration(StoreProperties store, StorageProperties storage, ClientProperties clients,
            AuthProperties auth, Flags flags) {
        this.store = store;
        this.storage = storage;
        this.clients = clients;
        this.auth = auth;
        this.flags = flags;
        this.gates = FeatureGates.of(store.featureGates());
    }

    @Bean
    StoreOptions storeOptions(ClusterProperties cluster, ListenProperties listen, TlsOptions tls,
            MemberOptions member) {
        ClientLimits limits = ClientLimits.standard()
                .withCalls((int) Math.min(clients.maxConcurrentStreams(), Integer.MAX_VALUE))
                .withKeepAlive(clients.grpcKeepaliveMinTime().toMillis(), clients.grpcKeepaliveInterval().toMillis(),
                        clients.grpcKeepaliveTimeout().toMillis());
        return new StoreOptions(store.name(), dataDirectory(), store.walDir(),
                ClusterOptions.of(cluster, flags, gates, store.name()), ListenOptions.of(listen, flags, tls), tls,
                limits,
                member, valueStore(), auth.bcryptCost());
    }

    @Bean
    TlsOptions tlsOptions(TlsProperties tls, PeerTlsProperties peers) {
        return TlsOptions.of(tls, peers, dataDirectory().resolve(DataDirectory.FIXTURES));
    }

    @Bean
    MemberOptions memberOptions(ReplicationProperties raft, TlsOptions tls, Environment environment) {
        RaftTiming timing = RaftTiming.of(raft.electionTimeout(), raft.heartbeatInterval(),
                flags.isGiven("--heartbeat-interval"));
        Duration progress = clients.watchProgressNotifyInterval();
        return new MemberOptions(
                new ReplicationOptions(timing, raft.snapshotCount(), raft.snapshotCatchupEntries(),
                        raft.snapshotTransferRate(), !raft.unsafeNoFsync()),
                new ReconfigurationOptions(raft.strictReconfigCheck(), raft.maxLearners()),
                new RequestLimits(clients.maxRequestBytes(), clients.maxTxnOps()),
                SpaceOptions.of(storage.quotaBackendBytes(), storage.quotaReservePercent(), storage.valueCacheBytes(),
                        storage.defragmentationRate()),
                CompactionOptions.of(storage.autoCompactionMode(), storage.autoCompactionRetention(),
                        storage.compactionBatchLimit(), storage.compactionSleepInterval()),
                LeaseOptions.of(gates, Duration.parse(environment.getProperty(LEASE_CHECKPOINT_INTERVAL, "PT5M"))),
                TokenSettings.of(auth.authToken(), auth.authTokenTtl()), tls.clients().clientCertificates(),
                CorruptionChecks.of(gates, storage.corruptCheckTime(), storage.compactHashCheckTime()),
                progress.compareTo(MIN_PROGRESS_INTERVAL) < 0 ? MIN_PROGRESS_INTERVAL : progress);
    }

    private Path dataDirectory() {
        return Objects.requireNonNullElseGet(store.dataDir(), () -> Path.of(store.name() + ".etcd"));
    }

    /** The URL may contain a password, so the error does not repeat it. */
    private @Nullable ValueStoreOptions valueStore() {
        try {
            return storage.valueStore().isEmpty() ? null : ValueStoreOptions.parse(storage.valueStore());
        } catch (IllegalArgumentException e) {
            throw new InvalidFlagException("invalid value for --value-store: " + e.getMessage());
        }
    }
}
