package io.myriad.apiserver.http.overload;

/**
 * The order in which a saturated server processes the frequent writes of nodes, scheduler and controllers: it finishes
 * work before it starts more. Priority and fairness cannot express this, since each of its levels has its own seats
 * while all of them compete for the same processors.
 */
public enum WritePriority {
    /** Renewals of node Leases. They never wait. */
    HEARTBEAT(Integer.MAX_VALUE),
    /** Writes that advance an existing pod (its binding, its status, its removal by the kubelet), and patches of Nodes. */
    COMPLETION(64),
    /** Writes by which a controller causes further ones: creations and deletions of pods. */
    CREATION(48),
    /** Creations and patches of Events. */
    EVENT(24);

    private final long inFlightPerCore;

    WritePriority(long inFlightPerCore) {
        this.inFlightPerCore = inFlightPerCore;
    }

    /** Returns how much an in-flight write counts. A Lease renewal takes a fraction of the processor time of the others. */
    double weight() {
        return this == HEARTBEAT ? 0.125 : 1;
    }

    /** Returns the weighted number of in-flight writes, of all priorities, at which a write of this priority waits. */
    long inFlightLimit(int cores) {
        return inFlightPerCore * cores;
    }
}
