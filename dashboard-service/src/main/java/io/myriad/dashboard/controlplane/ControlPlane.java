package io.myriad.dashboard.controlplane;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.ClientCost;

/**
 * The state of the control plane at one time.
 *
 * @param members the members of the store's Raft group, as its leader knows them
 * @param terms the periods of leadership, oldest first
 */
public record ControlPlane(long time, List<Replica> replicas, List<Member> members, List<Term> terms,
        List<ClientCost> clients) {
    static final ControlPlane UNKNOWN = new ControlPlane(0, List.of(), List.of(), List.of(), List.of());

    /** A replica of a service; its problem is empty if it is ready. */
    public record Replica(String service, String name, String role, String problem, @Nullable Raft raft,
            @Nullable Load load) {}

    /** A store's log, and the mean latency of the entries that it has proposed since the last poll, if any. */
    public record Raft(long term, long committedIndex, long appliedIndex, @Nullable Double commitSeconds) {}

    /** The load of an API server; the rates are unknown at the first poll. */
    public record Load(@Nullable Double requestsPerSecond, @Nullable Double rejectedPerSecond, long rejected,
            long watches) {}

    /** A member of the Raft group. */
    public record Member(String id, String name, boolean leader, boolean learner) {}

    /** The time from which a replica has led a service; the name is empty while it has no leader. */
    public record Term(String service, String leader, long since) {}
}
