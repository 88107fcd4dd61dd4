package io.myriad.control.election;

/** A read-only view of whether this replica holds the Lease of its component. Thread-safe. */
public interface Leadership {
    /** Notified when this replica starts or stops leading. */
    @FunctionalInterface
    interface Listener {
        /** Called once per change, in order, on the election's thread: implementations must not block. */
        void leadershipChanged(boolean leader);
    }

    /**
     * Whether this replica holds the Lease now. False as soon as it begins a hand-over or the renew deadline passes,
     * even if the process was paused and listeners have not been notified yet. With leader election disabled, true
     * while the workers run.
     */
    boolean isLeader();

    /**
     * Returns the holder identity that this replica writes to the Lease, which is unique to this run of the process.
     */
    String identity();

    /** Returns the name of the Lease; empty if leader election is disabled. */
    String leaseName();

    /** Returns the last observed holder identity; empty if the Lease is released or has not been read yet. */
    String holder();

    /** Registers a listener. If this replica leads already, the listener is notified immediately. */
    void addListener(Listener listener);
}
