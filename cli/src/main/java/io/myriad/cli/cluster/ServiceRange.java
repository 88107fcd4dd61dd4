package io.myriad.cli.cluster;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * The service CIDRs of a cluster.
 *
 * @param text one CIDR, or two separated by a comma, as in {@code --service-cluster-ip-range}
 */
public record ServiceRange(String text) {
    /** The range of clusters that do not set the flag. */
    public static final ServiceRange DEFAULT = new ServiceRange("10.96.0.0/16");

    /**
     * Returns the cluster IP of the {@code kubernetes} Service; empty if the range is invalid, which the API server
     * reports.
     */
    Optional<String> apiServerAddress() {
        return address(1);
    }

    /** Returns the cluster IP that kubeadm assigns to the cluster DNS. */
    Optional<String> dnsAddress() {
        return address(10);
    }

    private Optional<String> address(int index) {
        String[] parts = text.split(",", 2)[0].strip().split("/", 2);
        try {
            byte[] bytes = InetAddress.ofLiteral(parts[0]).getAddress();
            for (int bit = Integer.parseUnsignedInt(parts[parts.length - 1]); bit >= 0
                    && bit < bytes.length * Byte.SIZE; bit++) {
                bytes[bit / Byte.SIZE] &= (byte) ~(0x80 >> bit % Byte.SIZE);
            }
            bytes[bytes.length - 1] += (byte) index;
            return Optional.of(InetAddress.getByAddress(bytes).getHostAddress());
        } catch (IllegalArgumentException | UnknownHostException invalid) {
            return Optional.empty();
        }
    }
}
