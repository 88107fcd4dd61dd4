package io.myriad.apiserver.share;

/** The class of a request, which is decided once after authentication. */
public enum Urgency {
    /** A request of the priority level for leader election. */
    LEADER_ELECTION,
    /** The renewal of a node's Lease, or a read of it after a conflict. */
    HEARTBEAT,
    /** A request of a client outside the control plane that has few others in flight. */
    INTERACTIVE,
    /** Any other request, and the server's own work. */
    BULK;

    /** Whether a delay of seconds would make a leader or a node look dead. */
    public boolean renewsLease() {
        return this == LEADER_ELECTION || this == HEARTBEAT;
    }
}
