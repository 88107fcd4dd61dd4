package io.myriad.control.election;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** Records the start and end of this replica's terms, and notifies the listeners of its {@link Leadership}. */
public final class LeadershipTracker implements Leadership {
    private final String identity;
    private final String leaseName;
    private final @Nullable LeaderElector elector;
    private final List<Listener> listeners = new ArrayList<>();
    private volatile boolean inTerm;

    /** Creates a tracker; {@code elector} is null if leader election is disabled. */
    public LeadershipTracker(String identity, String leaseName, @Nullable LeaderElector elector) {
        this.identity = identity;
        this.leaseName = elector == null ? "" : leaseName;
        this.elector = elector;
    }

    /** Records whether this replica leads, and notifies the listeners if that is a change. */
    public synchronized void setLeader(boolean leader) {
        if (inTerm != leader) {
            inTerm = leader;
            listeners.forEach(listener -> listener.leadershipChanged(leader));
        }
    }

    @Override
    public boolean isLeader() { return inTerm && (elector == null || elector.mayWrite()); }

    @Override
    public String identity() {
        return identity;
    }

    @Override
    public String leaseName() {
        return leaseName;
    }

    @Override
    public String holder() {
        if (elector == null) {
            return inTerm ? identity : "";
        }
        return elector.leader();
    }

    @Override
    public synchronized void addListener(Listener listener) {
        listeners.add(listener);
        if (inTerm) {
            listener.leadershipChanged(true);
        }
    }
}
