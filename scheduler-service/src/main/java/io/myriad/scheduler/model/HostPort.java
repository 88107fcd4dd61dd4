package io.myriad.scheduler.model;

/**
 * A host port that a container uses.
 *
 * @param protocol such as {@code TCP}
 * @param address the host IP, or {@link #ANY_ADDRESS}
 * @param port 1 to 65535
 */
public record HostPort(String protocol, String address, int port) {
    /** The wildcard host IP. */
    public static final String ANY_ADDRESS = "0.0.0.0";

    /** Whether the two ports cannot be used on the same node. */
    public boolean conflicts(HostPort other) {
        return port == other.port && protocol.equals(other.protocol)
                && (address.equals(other.address) || address.equals(ANY_ADDRESS) || other.address.equals(ANY_ADDRESS));
    }
}
