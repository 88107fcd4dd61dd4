package io.myriad.hollow.model;

import java.util.List;

/** A host port that a pod uses. */
public record HostPort(String protocol, String address, int port) {
    private static final String ANY = "0.0.0.0";

    /** Pseudo-address that marks a port as used on at least one host IP. */
    private static final String SOME = "";

    /** Returns the entries that a pod with this port adds to the node's set of used host ports. */
    public List<HostPort> claims() {
        return List.of(this, new HostPort(protocol, SOME, port));
    }

    /** Returns the entries in the node's set of used host ports that conflict with this port. */
    public List<HostPort> conflicts() {
        return List.of(this, new HostPort(protocol, address.equals(ANY) ? SOME : ANY, port));
    }
}
