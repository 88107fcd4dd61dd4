package io.myriad.store.server.member;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import io.myriad.store.raft.PeerObserver;

/** Round-trip times, send failures and snapshot transfers for each other member, under etcd's names. Thread-safe. */
final class PeerMetrics implements PeerObserver {
    private static final Duration[] ROUND_TRIPS = StoreMetrics.doubling(Duration.ofNanos(100_000), 16);
    private static final Duration[] TRANSFERS = StoreMetrics.doubling(Duration.ofMillis(100), 10);

    private record Peer(Timer roundTrips, Counter failures) {}

    private record Transfers(AtomicInteger running, Counter successes, Counter failures, Timer durations) {
        Transfer begin() {
            long start = System.nanoTime();
            running.incrementAndGet();
            return success -> {
                running.decrementAndGet();
                (success ? successes : failures).increment();
                if (success) {
                    durations.record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
                }
            };
        }
    }

    private final MeterRegistry registry;
    private final Map<String, Peer> peers = new ConcurrentHashMap<>();
    private final Map<String, Transfers> sent = new ConcurrentHashMap<>();
    private final Map<String, Transfers> received = new ConcurrentHashMap<>();

    PeerMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void roundTrip(String member, long nanos) {
        peer(member).roundTrips.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void sendFailed(String member) {
        peer(member).failures.increment();
    }

    @Override
    public Transfer sendingSnapshot(String member) {
        return sent.computeIfAbsent(member, id -> new Transfers(
                gauge("etcd_network_snapshot_send_inflights_total", "To", id),
                registry.counter("etcd_network_snapshot_send_success", "To", id),
                registry.counter("etcd_network_snapshot_send_failures", "To", id),
                Timer.builder("etcd_network_snapshot_send_total_duration_seconds").tag("To", id)
                        .serviceLevelObjectives(TRANSFERS).register(registry)))
                .begin();
    }

    @Override
    public Transfer receivingSnapshot(String member) {
        return received.computeIfAbsent(member, id -> new Transfers(
                gauge("etcd_network_snapshot_receive_inflights_total", "From", id),
                registry.counter("etcd_network_snapshot_receive_success", "From", id),
                registry.counter("etcd_network_snapshot_receive_failures", "From", id),
                Timer.builder("etcd_network_snapshot_receive_total_duration_seconds").tag("From", id)
                        .serviceLevelObjectives(TRANSFERS).register(registry)))
                .begin();
    }

    private AtomicInteger gauge(String name, String label, String member) {
        AtomicInteger value = new AtomicInteger();
        Gauge.builder(name, value::get).tag(label, member).register(registry);
        return value;
    }

    private Peer peer(String member) {
        return peers.computeIfAbsent(member, to -> new Peer(
                Timer.builder("etcd_network_peer_round_trip_time_seconds").tag("To", to)
                        .serviceLevelObjectives(ROUND_TRIPS).register(registry),
                registry.counter("etcd_network_peer_sent_failures_total", "To", to)));
    }
}
