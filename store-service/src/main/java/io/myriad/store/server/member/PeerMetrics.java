package io.myriad.store.server.member;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import io.myriad.store.raft.PeerObserver;

/** Round-trip times and send failures for each other member, under etcd's names. Thread-safe. */
final class PeerMetrics implements PeerObserver {
    private static final Duration[] ROUND_TRIPS = StoreMetrics.doubling(Duration.ofNanos(100_000), 16);

    private record Peer(Timer roundTrips, Counter failures) {}

    private final MeterRegistry registry;
    private final Map<String, Peer> peers = new ConcurrentHashMap<>();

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

    private Peer peer(String member) {
        return peers.computeIfAbsent(member, to -> new Peer(
                Timer.builder("etcd_network_peer_round_trip_time_seconds").tag("To", to)
                        .serviceLevelObjectives(ROUND_TRIPS).register(registry),
                registry.counter("etcd_network_peer_sent_failures_total", "To", to)));
    }
}
