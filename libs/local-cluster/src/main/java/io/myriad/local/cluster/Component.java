package io.myriad.local.cluster;

import java.util.Optional;

/**
 * One instance of a service in a cluster.
 *
 * @param kind the service
 * @param number the instance's number, from 1
 * @param count the number of instances of the service
 * @param name its name in commands, logs and files
 */
public record Component(ServiceKind kind, int number, int count, String name) {
    /** Creates an instance of a new cluster: {@code store} if it is the only one, or else {@code store-2}. */
    public Component(ServiceKind kind, int number, int count) {
        this(kind, number, count, count == 1 ? kind.key() : kind.key() + "-" + number);
    }

    /** Returns the gauge that is 1 while this instance leads; empty for a single instance or a service without a leader. */
    public Optional<String> leaderGauge() {
        return count == 1 ? Optional.empty() : switch (kind) {
            case STORE -> Optional.of("etcd_server_is_leader");
            case CONTROLLER, SCHEDULER -> Optional.of("leader_election_master_status");
            case APISERVER, HOLLOW_NODES -> Optional.empty();
        };
    }
}
