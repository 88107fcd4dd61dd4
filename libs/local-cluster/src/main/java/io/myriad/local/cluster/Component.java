package io.myriad.local.cluster;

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
}
