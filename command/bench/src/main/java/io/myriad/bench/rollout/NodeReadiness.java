package io.myriad.bench.rollout;

import java.util.HashSet;
import java.util.Set;

import tools.jackson.databind.JsonNode;

import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;

/** Counts nodes by readiness. A watch misses no short outage, and is cheap because heartbeats go to Leases. Thread-safe. */
public final class NodeReadiness implements InformerHandler<NodeReadiness.State> {
    /** The readiness of a node. */
    public enum State {
        NOT_READY,
        /** Ready, but still with the taint that keeps pods off a node that is not. */
        TAINTED,
        READY;

        public static State of(JsonNode node) {
            if (node.path("status").path("conditions").valueStream()
                    .noneMatch(condition -> condition.path("type").asString("").equals("Ready")
                            && condition.path("status").asString("").equals("True"))) {
                return NOT_READY;
            }
            boolean tainted = node.path("spec").path("taints").valueStream()
                    .anyMatch(taint -> taint.path("key").asString("").equals("node.kubernetes.io/not-ready"));
            return tainted ? TAINTED : READY;
        }
    }

    private final Set<ObjectKey> failed = new HashSet<>();
    private Set<String> failing = Set.of();
    private int ready;
    private int notReady;
    private int mostNotReady;

    @Override
    public void added(ObjectKey key, State now, boolean initial) {
        count(now, 1);
    }

    @Override
    public synchronized void updated(ObjectKey key, State before, State now) {
        if (before != State.NOT_READY && now == State.NOT_READY && !failing.contains(key.name())) {
            failed.add(key);
        }
        count(before, -1);
        count(now, 1);
    }

    @Override
    public void deleted(ObjectKey key, State last) {
        count(last, -1);
    }

    private synchronized void count(State state, int change) {
        ready += state == State.READY ? change : 0;
        notReady += state == State.NOT_READY ? change : 0;
        mostNotReady = Math.max(mostNotReady, notReady);
    }

    /** Sets the nodes that fail on purpose, which {@link #takeFailed} does not count. */
    public synchronized void expectFailures(Set<String> names) {
        failing = Set.copyOf(names);
    }

    public synchronized int notReady() {
        return notReady;
    }

    /** Forgets the nodes that were NotReady before now. */
    synchronized void start() {
        mostNotReady = notReady;
    }

    public synchronized int ready() {
        return ready;
    }

    /** Returns the number of nodes that have become NotReady since the last call. */
    public synchronized int takeFailed() {
        int count = failed.size();
        failed.clear();
        return count;
    }

    synchronized int mostNotReady() {
        return mostNotReady;
    }
}
