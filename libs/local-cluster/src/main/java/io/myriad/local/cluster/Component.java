package io.myriad.local.cluster;

import java.util.Optional;

/**
 * One instance of a service in a cluster.
 *
 * @param kind the service
 * @param number the instance's number, from 1
 * @param count the number of instances of the service
 */
public record Component(ServiceKind kind, int number, int count) {

    /** Returns the instance's name: {@code store} for a single instance, {@code store-2} for one of several. */
    public String name() {
        return count == 1 ? kind.key() : kind.key() + "-" + number;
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
