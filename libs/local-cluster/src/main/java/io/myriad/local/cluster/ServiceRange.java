package io.myriad.local.cluster;

import java.util.Optional;

import io.myriad.api.value.Cidr;

/**
 * The service CIDRs of a cluster.
 *
 * @param text one CIDR, or two separated by a comma, as in {@code --service-cluster-ip-range}
 */
public record ServiceRange(String text) {
    /** The name of the API server's flag. */
    public static final String FLAG = "service-cluster-ip-range";
    /** The range of clusters that do not set the flag. */
    public static final ServiceRange DEFAULT = new ServiceRange("10.96.0.0/16");

    /**
     * Returns the cluster IP of the {@code kubernetes} Service; empty if the range is invalid, which the API server
     * reports.
     */
    public Optional<String> apiServerAddress() {
        return address(1);
    }

    /** Returns the cluster IP that kubeadm assigns to the cluster DNS. */
    Optional<String> dnsAddress() {
        return address(10);
    }

    private Optional<String> address(int index) {
        try {
            return Optional.of(Cidr.parse(text.split(",", 2)[0].strip()).address(index));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
