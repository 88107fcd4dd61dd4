package io.myriad.hollow.core;

import java.util.List;

/** A port of the node's own that a pod takes. */
record HostPort(String protocol, String address, int port) {
    private static final String ANY = "0.0.0.0";

    /** Stands for the same port at one address or another. */
    private static final String SOME = "";

    /** What a pod with this port adds to the set of a node's taken ports. */
    List<HostPort> claims() {
        return List.of(this, new HostPort(protocol, SOME, port));
    }

    /** The members of that set which keep a pod from taking this port. */
    List<HostPort> conflicts() {
        return List.of(this, new HostPort(protocol, address.equals(ANY) ? SOME : ANY, port));
    }
}
