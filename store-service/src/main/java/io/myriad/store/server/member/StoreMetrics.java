package io.myriad.store.server.member;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.grpc.ServerStreamTracer;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

import io.myriad.metrics.GaugeFamily;
import io.myriad.process.HeapShare;
import io.myriad.store.mvcc.ValueCacheStats;
import io.myriad.store.raft.PeerTransport;
import io.myriad.store.raft.snapshot.SnapshotProgress;
import io.myriad.store.server.options.Versions;
import io.myriad.store.state.Alarms;
import io.myriad.store.state.OperationCounts;

/**
 * The store's metrics, with etcd's names, labels and bucket bounds. Those that do not apply to this store are omitted.
 */
public final class StoreMetrics {
    private static final Duration[] DISK = doubling(Duration.ofMillis(1), 14);

    private final MeterRegistry registry;
    private final Supplier<String> scrape;
    private final Timer fsyncs;
    private final GrpcMetrics calls;

    /** @param scrape returns the content of the registry in Prometheus' text format */
    public StoreMetrics(MeterRegistry registry, Supplier<String> scrape) {
        this.registry = registry;
        this.scrape = scrape;
        this.fsyncs = Timer.builder("etcd_disk_wal_fsync_duration_seconds").serviceLevelObjectives(DISK)
                .register(registry);
        this.calls = new GrpcMetrics(registry);
        for (HeapShare share : HeapShare.values()) {
            gauge("myriad_heap_share_bytes", share::bytes, "share", share.label());
        }
    }

    /** Returns bucket bounds of which each is twice the previous one. */
    static Duration[] doubling(Duration first, int count) {
        return IntStream.range(0, count).mapToObj(i -> first.multipliedBy(1L << i)).toArray(Duration[]::new);
    }

    public MeterRegistry registry() {
        return registry;
    }

    /** Records the duration of each fsync of the log. */
    public LongConsumer forceNanos() {
        return nanos -> fsyncs.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Counts gRPC calls and bytes. */
    public ServerStreamTracer.Factory tracer() {
        return calls;
    }

    /** Like {@link #tracer}, for gRPC's in-process server. */
    public ServerStreamTracer.Factory inProcessTracer() {
        return calls.inProcess();
    }

    /** The response to {@code /metrics}. */
    public String text() {
        return EtcdTextFormat.of(scrape.get());
    }

    /** Registers the metrics of a member. */
    public void register(StoreMember member) {
        registerCluster(member);
        registerProgress(member);
        registerKeys(member);
        registerSpace(member);
    }

    /** Registers the traffic to and from the other members. */
    public void register(PeerTransport peers) {
        counter("etcd_network_peer_sent_bytes_total", peers, PeerTransport::sentBytes);
        counter("etcd_network_peer_received_bytes_total", peers, PeerTransport::receivedBytes);
        peers.observe(new PeerMetrics(registry));
    }

    private void registerCluster(StoreMember member) {
        gauge("etcd_server_version", () -> 1, "server_version", Versions.SERVER);
        gauge("etcd_cluster_version", () -> 1, "cluster_version", Versions.CLUSTER);
        gauge("etcd_server_id", () -> 1, "server_id", Long.toHexString(member.bootstrap().self().id()));
        gauge("etcd_server_has_leader", () -> member.log().leadership().known() ? 1 : 0);
        gauge("myriad_store_corruption_alarm", () -> member.machine().alarms().isRaised(Alarms.Type.CORRUPT) ? 1 : 0);
        gauge("etcd_server_is_leader", () -> member.log().leadership().local() ? 1 : 0);
        gauge("etcd_server_is_learner", () -> member.cluster().isLearner() ? 1 : 0);
        counter("etcd_server_leader_changes_seen_total", member, m -> m.log().leaderChanges());
        gauge("etcd_server_proposals_pending", member::pendingProposals);
        gauge("etcd_server_proposals_committed_total", () -> member.log().committedIndex());
        gauge("etcd_server_proposals_applied_total", () -> member.log().appliedIndex());
        counter("etcd_server_proposals_failed_total", member, StoreMember::failedProposals);
        counter("etcd_server_learner_promote_successes", member, m -> m.changes().promotions());
        member.changes().onRefusedPromotion(
                error -> registry.counter("etcd_server_learner_promote_failures", "Reason", error.text()).increment());
    }

    private void registerProgress(StoreMember member) {
        GaugeFamily lag = new GaugeFamily(registry, "myriad_store_follower_lag_entries");
        member.replication().onFollowerLags(lags -> lag.set(lags.entrySet().stream().collect(
                Collectors.toMap(follower -> Tags.of("To", Long.toHexString(follower.getKey())),
                        Map.Entry::getValue))));
        gauge("myriad_store_log_bytes", () -> member.log().fileBytes());
        gauge("myriad_store_snapshot_received_bytes",
                () -> member.log().snapshotProgress() instanceof SnapshotProgress now ? now.receivedBytes() : 0);
        gauge("myriad_store_snapshot_expected_bytes",
                () -> member.log().snapshotProgress() instanceof SnapshotProgress now ? now.expectedBytes() : 0);
    }

    private void registerKeys(StoreMember member) {
        gauge("etcd_debugging_mvcc_keys_total", () -> member.view().liveCount());
        gauge("etcd_debugging_mvcc_current_revision", () -> member.view().revision());
        gauge("etcd_debugging_mvcc_compact_revision", () -> member.view().compactedRevision());
        gauge("etcd_debugging_mvcc_watch_stream_total", () -> member.watches().streams());
        gauge("etcd_debugging_mvcc_watcher_total", () -> member.watches().watchers());
        gauge("etcd_debugging_mvcc_slow_watcher_total", () -> member.watches().slowWatchers());
        gauge("etcd_debugging_lease_total", () -> member.leases().size());
        OperationCounts counts = member.machine().counts();
        counter("etcd_mvcc_put_total", counts.puts(), Number::doubleValue);
        counter("etcd_mvcc_delete_total", counts.deletes(), Number::doubleValue);
        counter("etcd_mvcc_range_total", counts.ranges(), Number::doubleValue);
        counter("etcd_mvcc_txn_total", counts.transactions(), Number::doubleValue);
    }

    private void registerSpace(StoreMember member) {
        gauge("etcd_mvcc_db_total_size_in_bytes", () -> member.databaseSize().fileBytes());
        gauge("etcd_mvcc_db_total_size_in_use_in_bytes", () -> member.databaseSize().usedBytes());
        gauge("etcd_server_quota_backend_bytes", () -> member.options().space().quotaBytes());
        Timer commits = Timer.builder("etcd_disk_backend_commit_duration_seconds").serviceLevelObjectives(DISK)
                .register(registry);
        member.checkpoint().onCommit(nanos -> commits.record(nanos, TimeUnit.NANOSECONDS));
        gauge("myriad_memory_bytes", member::memoryBytes);
        gauge("myriad_memory_limit_bytes", StoreMember::memoryLimitBytes);
        gauge("myriad_compaction_waiting_versions", () -> member.machine().versionsToRemove());
        gauge("myriad_log_unused_files", () -> member.log().unusedFiles());
        ValueCacheStats values = member.machine().valueFigures();
        counter("myriad_values_evicted_total", values, ValueCacheStats::valuesEvicted);
        counter("myriad_values_read_total", values, ValueCacheStats::valuesRead);
        counter("myriad_values_admitted_total", values, ValueCacheStats::valuesAdmitted);
        counter("myriad_defragmentation_moved_pages_total", member, m -> m.defragmentation().movedPages());
        counter("myriad_writes_held_seconds_total", member, m -> m.heldNanos() / 1e9);
        counter("myriad_page_file_rest_seconds_total", member, m -> m.checkpoint().file().restedNanos() / 1e9);
    }

    private void gauge(String name, Supplier<Number> value, String... tags) {
        Gauge.builder(name, value).tags(tags).register(registry);
    }

    /** The registry refers to {@code source} weakly, so it must be an object that the member retains. */
    private <T> void counter(String name, T source, ToDoubleFunction<T> value) {
        FunctionCounter.builder(name, source, value).register(registry);
    }
}
