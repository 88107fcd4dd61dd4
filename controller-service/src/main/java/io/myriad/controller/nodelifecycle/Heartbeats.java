package io.myriad.controller.nodelifecycle;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.Node;

/**
 * Tracks when each node's last heartbeat, a Lease renewal or a status update, was observed on this process's clock. A
 * standby tracks them too, so a new leader knows at once which nodes are unresponsive. Thread-safe.
 */
final class Heartbeats {
    private static final Logger log = LoggerFactory.getLogger(Heartbeats.class);

    /** The longest time for which reconnecting nodes extend the grace periods. */
    private static final long RECONNECTION_MAX_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final LongSupplier nanoTime;
    private final long suspendedNanos;
    private final long unavailableNanos;
    private final long disconnectedNanos;
    private final Map<String, Long> heartbeatNanos = new ConcurrentHashMap<>();
    /** The nodes without a heartbeat since the grace periods were restarted. */
    private final Set<String> missing = ConcurrentHashMap.newKeySet();
    private final LateHeartbeats late;
    private volatile boolean overloaded;
    private volatile long restartNanos;
    /** The earliest start of any grace period: the last restart, or the last reconnection of a node after it. */
    private volatile long graceStartNanos;
    private volatile long awakeNanos;
    private volatile boolean interrupted;
    /** The time of the latest heartbeat from any node. */
    private volatile long newestNanos;

    /**
     * @param suspendedNanos the gap between calls of {@link #awake} from which this process counts as having been
     *         suspended
     * @param unavailableNanos the response time from which the API server counts as having been unavailable
     * @param disconnectedNanos the time without any node's heartbeat from which this process counts as disconnected
     */
    Heartbeats(LongSupplier nanoTime, long suspendedNanos, long unavailableNanos, long disconnectedNanos) {
        this.nanoTime = nanoTime;
        this.unavailableNanos = unavailableNanos;
        this.suspendedNanos = suspendedNanos;
        this.disconnectedNanos = disconnectedNanos;
        this.late = new LateHeartbeats(disconnectedNanos);
        this.awakeNanos = nanoTime.getAsLong();
        this.newestNanos = awakeNanos;
        this.graceStartNanos = awakeNanos;
    }

    /** Called when this replica starts monitoring node health. */
    void begin() {
        awakeNanos = nanoTime.getAsLong();
        listen(awakeNanos);
    }

    /**
     * Restarts all grace periods after a long time without any heartbeat. A standby sends no requests, so this is its
     * only sign of an API server outage; without it, the first nodes to resume would make all others look unhealthy.
     */
    private void listen(long now) {
        long silent = now - newestNanos;
        if (silent >= disconnectedNanos) {
            newestNanos = now;
            log.info("No node was heard of for {} s, restarting the grace period of all nodes",
                    TimeUnit.NANOSECONDS.toSeconds(silent));
            restart();
        }
    }

    /**
     * Must be called regularly while nodes are monitored. If the process was suspended, as on a sleeping laptop, it
     * missed heartbeats, so all grace periods restart.
     */
    void awake() {
        long now = nanoTime.getAsLong();
        long stoodStill = now - awakeNanos;
        awakeNanos = now;
        if (stoodStill >= suspendedNanos) {
            log.info("Process was suspended for {} s, restarting the grace period of all nodes",
                    TimeUnit.NANOSECONDS.toSeconds(stoodStill));
            restart();
        }
    }

    /**
     * Must be called regularly with the state of the Lease watch. While it is interrupted, and once more when it has
     * resumed, all grace periods restart: the nodes have probably lost the same API server.
     */
    void watching(boolean current) {
        if (!current || interrupted) {
            if (current) {
                log.info("Lease watch has resumed, restarting the grace period of all nodes");
            }
            restart();
        }
        interrupted = !current;
    }

    /** Must be called once per monitor period. While most heartbeats arrive late, all grace periods restart. */
    void checkOverload() {
        long now = nanoTime.getAsLong();
        boolean before = overloaded;
        overloaded = late.endPeriod(now);
        if (overloaded) {
            graceStartNanos = now;
            if (!before) {
                log.warn("Most heartbeats are late, extending the grace period of all nodes");
            }
        }
    }

    /** Whether most heartbeats were late at the last {@link #checkOverload}. */
    boolean isOverloaded() {
        return overloaded;
    }

    void heard(String node) {
        long now = nanoTime.getAsLong();
        listen(now);
        newestNanos = now;
        Long previous = heartbeatNanos.put(node, now);
        if (previous != null) {
            late.record(now - previous);
        }
        if (missing.remove(node) && now - graceStartNanos < disconnectedNanos
                && now - restartNanos < RECONNECTION_MAX_NANOS) {
            graceStartNanos = now;
        }
    }

    /** Returns the nanoseconds since a node's last heartbeat. For an unknown node, the time starts now. */
    long silentNanos(String node) {
        long now = nanoTime.getAsLong();
        if (now - awakeNanos >= suspendedNanos) {
            awake();
        }
        return Math.min(now - graceStartNanos, now - heartbeatNanos.computeIfAbsent(node, any -> now));
    }

    /**
     * Records the outcome of an API request. An unavailable API server did not receive heartbeats either, so all grace
     * periods restart.
     *
     * @param askedNanos when the request was sent
     */
    void answered(long askedNanos, boolean success) {
        long waited = nanoTime.getAsLong() - askedNanos;
        if (!success || waited >= unavailableNanos) {
            log.info("API server did not respond for {} s, restarting the grace period of all nodes",
                    TimeUnit.NANOSECONDS.toSeconds(waited));
            restart();
        }
    }

    /**
     * Restarts the grace period of all nodes, after a period in which heartbeats could not be observed. Thousands of nodes
     * can take longer than a grace period to reconnect, and delay the heartbeats of the others meanwhile, so it restarts
     * again as long as nodes keep returning.
     */
    void restart() {
        long now = nanoTime.getAsLong();
        restartNanos = now;
        graceStartNanos = now;
        missing.addAll(heartbeatNanos.keySet());
    }

    InformerHandler<String> ofLeases() {
        return new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, String now, boolean initial) {
                heard(key.name());
            }

            @Override
            public void updated(ObjectKey key, String before, String now) {
                heard(key.name());
            }
        };
    }

    InformerHandler<Node> ofNodes() {
        return new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, Node now, boolean initial) {
                heard(key.name());
            }

            @Override
            public void updated(ObjectKey key, Node before, Node now) {
                Node.Condition then = before.conditions().get("Ready");
                Node.Condition ready = now.conditions().get("Ready");
                if (ready != null && (then == null || ready.heartbeat() != null
                        && !ready.heartbeat().equals(then.heartbeat()))) {
                    heard(key.name());
                }
            }

            @Override
            public void deleted(ObjectKey key, Node last) {
                heartbeatNanos.remove(key.name());
                missing.remove(key.name());
            }
        };
    }
}
