package io.myriad.dashboard.controlplane;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

import io.myriad.analysis.ClientCost;
import io.myriad.dashboard.controlplane.Probe.Reading;

/** Derives rates and hand-overs from successive readings. One thread polls, and any may read. */
public final class ControlPlaneMonitor {
    static final int TERMS_PER_SERVICE_MAX = 20;
    private static final List<String> ELECTED = List.of("store", "controller", "scheduler");

    private final Probe probe;
    private final InstantSource clock;
    private final Map<String, Deque<ControlPlane.Term>> terms = new LinkedHashMap<>();
    private final Map<String, JsonNode> previous = new HashMap<>();
    private volatile ControlPlane latest = ControlPlane.UNKNOWN;

    public ControlPlaneMonitor(Probe probe, InstantSource clock) {
        this.probe = probe;
        this.clock = clock;
    }

    public ControlPlane latest() {
        return latest;
    }

    public void poll() {
        long now = clock.millis();
        List<Reading> readings = probe.read();
        List<ControlPlane.Replica> replicas = readings.stream()
                .map(reading -> replica(reading, (now - latest.time()) / 1e3)).toList();
        previous.clear();
        readings.forEach(reading -> previous.put(reading.name(), reading.detail()));
        ELECTED.forEach(service -> recordLeader(service, readings, now));
        List<ControlPlane.Member> members = leader("store", readings).stream()
                .flatMap(store -> store.detail().path("members").valueStream())
                .map(member -> JsonMapper.shared().treeToValue(member, ControlPlane.Member.class)).toList();
        latest = new ControlPlane(now, replicas, members, terms.values().stream().flatMap(Deque::stream).toList(),
                ClientCost.sum(readings.stream().map(Reading::detail).toList()));
    }

    /** A partitioned store may still claim to lead, but with an older term. */
    private static Optional<Reading> leader(String service, List<Reading> readings) {
        return readings.stream().filter(one -> one.service().equals(service) && one.role().equals("leader"))
                .max(Comparator.comparingLong(one -> one.detail().path("term").asLong(0)));
    }

    private void recordLeader(String service, List<Reading> readings, long now) {
        String leader = leader(service, readings).map(Reading::name).orElse("");
        Deque<ControlPlane.Term> history = terms.computeIfAbsent(service, _ -> new ArrayDeque<>());
        if (!leader.equals(history.isEmpty() ? "" : history.getLast().leader())) {
            history.addLast(new ControlPlane.Term(service, leader, now));
        }
        if (history.size() > TERMS_PER_SERVICE_MAX) {
            history.removeFirst();
        }
    }

    private ControlPlane.Replica replica(Reading reading, double seconds) {
        JsonNode detail = reading.detail();
        ControlPlane.Raft raft = detail.has("term")
                ? new ControlPlane.Raft(detail.path("term").asLong(0), detail.path("committedIndex").asLong(0),
                        detail.path("appliedIndex").asLong(0),
                        ratio(growth(reading, "/commits/totalSeconds"), growth(reading, "/commits/count")))
                : null;
        ControlPlane.Load load = detail.has("watches")
                ? new ControlPlane.Load(ratio(growth(reading, "/requests"), seconds),
                        ratio(growth(reading, "/rejected"), seconds),
                        detail.path("rejected").asLong(0), detail.path("watches").asLong(0))
                : null;
        return new ControlPlane.Replica(reading.service(), reading.name(), reading.role(), reading.problem(), raft,
                load);
    }

    /** Returns the growth of a counter since the last poll, which is negative if that is unknown or it was reset. */
    private double growth(Reading reading, String pointer) {
        JsonNode before = previous.getOrDefault(reading.name(), MissingNode.getInstance()).at(pointer);
        return before.isNumber() ? reading.detail().at(pointer).asDouble(0) - before.asDouble() : -1;
    }

    private static @Nullable Double ratio(double amount, double per) {
        return amount < 0 || per <= 0 ? null : amount / per;
    }
}
