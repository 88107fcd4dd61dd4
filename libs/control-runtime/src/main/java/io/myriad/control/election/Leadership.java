package io.myriad.control.election;

/** A read-only view of whether this replica holds the Lease of its component. Thread-safe. */
public interface Leadership {
    /** Is notified when this replica starts or stops leading. */
    @FunctionalInterface
    interface Listener {
        /** Called once per change, in order, on the election's thread: implementations must not block. */
        void leadershipChanged(boolean leader);
    }

    /**
     * Whether this replica holds the Lease now. False as soon as it begins a hand-over or the renew deadline passes, even
     * if the process was paused and listeners have not been notified yet. With leader election disabled, true while the
     * workers run.
     */
    boolean isLeader();

    /** The holder identity that this replica writes to the Lease; unique to this start of the process. */
    String identity();

    /** The name of the Lease; empty if leader election is disabled. */
    String leaseName();

    /** The identity of the holder that was last observed; empty if the Lease is released or has not been read yet. */
    String holder();

    /** Registers a listener. If this replica leads already, the listener is notified immediately. */
    void addListener(Listener listener);
}
