package io.myriad.local.lifecycle;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.local.client.Management;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.Port;
import io.myriad.local.cluster.ServiceKind;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Prepares the store for the restart of one member. Members of version 0.5.0 need this: they stay ready when they fall
 * behind, stop without transferring leadership, and as leaders keep no log for an absent member.
 */
final class StoreMembers {
    private static final long TRANSFER_TIMEOUT_MILLIS = 10_000;
    /** Members of version 0.5.0 lack this metric. */
    private static final String NEWER_METRIC = "myriad_store_snapshot_expected_bytes";

    private final Cluster cluster;
    private final List<Component> members;
    /** Each member's commit index when it first answered. A moving target would never be reached under load. */
    private final Map<Component, Long> committed = new HashMap<>();

    StoreMembers(Cluster cluster) {
        this.cluster = cluster;
        this.members = cluster.components(ServiceKind.STORE).toList();
    }

    /** Returns a member that has not applied all entries that were committed at the first call. */
    Optional<ServiceWait.Problem> lagging() {
        Map<Component, Long> applied = new HashMap<>();
        for (Component member : members) {
            try {
                Management.Raft raft = raft(member);
                committed.putIfAbsent(member, raft.committedIndex());
                applied.put(member, raft.appliedIndex());
            } catch (IOException e) {
                return Optional.of(new ServiceWait.Problem(member, "cannot read its Raft status: " + e.getMessage()));
            }
        }
        long target = committed.values().stream().mapToLong(Long::longValue).max().orElse(0);
        return applied.entrySet().stream().filter(entry -> entry.getValue() < target).min(Map.Entry.comparingByValue())
                .map(entry -> new ServiceWait.Problem(entry.getKey(),
                        "log: " + (target - entry.getValue()) + " entries behind"));
    }

    /** Whether a member's version is later than 0.5.0. */
    boolean isUpgraded(Component member) throws IOException {
        return management(member).hasMetric(NEWER_METRIC);
    }

    /** Makes another member the leader, a preferred one if there is any, with etcd's MoveLeader. */
    void moveLeader(Component leader, List<Component> preferred) throws IOException {
        Component successor = Stream.concat(preferred.stream(), members.stream())
                .filter(member -> !member.equals(leader)).findFirst().orElseThrow();
        String body = "{\"targetID\":\"" + Long.toUnsignedString(raft(successor).memberId()) + "\"}";
        try (ApiClient gateway = AdminClients.ofStore(cluster, leader)) {
            gateway.send(ApiRequest.of("POST", "/v3/maintenance/transfer-leadership").withAccept(ApiRequest.JSON)
                    .withBody(ApiRequest.JSON, body.getBytes(UTF_8)).withTimeoutMillis(TRANSFER_TIMEOUT_MILLIS));
        }
    }

    private Management.Raft raft(Component member) throws IOException {
        return management(member).raft();
    }

    private Management management(Component member) {
        return new Management(cluster.port(member, Port.MANAGEMENT));
    }
}
