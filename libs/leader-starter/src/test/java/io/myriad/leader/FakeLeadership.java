package io.myriad.leader;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

import io.myriad.control.election.Leadership;

/** A replica whose leadership the test controls. */
public final class FakeLeadership implements Leadership {
    private final String identity;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final AtomicReference<Runnable> afterNextCheck = new AtomicReference<>(() -> {});
    private volatile boolean leader;
    private volatile String holder = "";

    public FakeLeadership(String pod) {
        this.identity = pod + "_" + UUID.randomUUID();
    }

    public void acquire() {
        leader = true;
        holder = identity;
        listeners.forEach(listener -> listener.leadershipChanged(true));
    }

    public void loseTo(String successor) {
        leader = false;
        holder = successor;
        listeners.forEach(listener -> listener.leadershipChanged(false));
    }

    /** Lets the renew deadline pass without notifying listeners, as a pause of the process does. */
    public void expire() {
        leader = false;
    }

    /** Runs the action between the next call of {@link #isLeader} and the use of its result. */
    public void pauseAfterNextCheck(Runnable action) {
        afterNextCheck.set(action);
    }

    @Override
    public boolean isLeader() {
        boolean result = leader;
        afterNextCheck.getAndSet(() -> {}).run();
        return result;
    }

    @Override
    public String identity() {
        return identity;
    }

    @Override
    public String leaseName() {
        return "kube-scheduler";
    }

    @Override
    public String holder() {
        return holder;
    }

    @Override
    public void addListener(Listener listener) {
        listeners.add(listener);
        if (leader) {
            listener.leadershipChanged(true);
        }
    }
}
