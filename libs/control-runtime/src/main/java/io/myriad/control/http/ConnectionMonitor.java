package io.myriad.control.http;

import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Finds connections whose server is paused, unreachable, or without its store. Their watches would stay open and
 * silent.
 *
 * <p>A connection that has been silent for two seconds is probed. If it stays silent, all servers are probed on new
 * connections. The connection is abandoned only if one of these <em>witnesses</em> is live and the silence then
 * continues, so an outage of the store moves no watch. A server that still answers pings gets much longer: it may only be
 * busier than the witness, and Myriad's API server ends its watches itself when it loses the store. Time is counted in
 * ticks, so that a pause of this process counts as one.
 */
public final class ConnectionMonitor implements AutoCloseable {
    public static final long TICK_MILLIS = 500;
    static final int PROBE_TICKS = 4;
    static final int WITNESS_TICKS = 8;
    /** How much later than a witness the suspected connection may answer. */
    static final int GRACE_TICKS = 5;
    /** The time without any frame after which a server is paused or unreachable. */
    static final int MUTE_TICKS = 10;
    /** The silence after which a server is left although it answers pings. */
    static final int BUSY_TICKS = 60;

    /** A connection with requests or watches in progress. No method blocks. */
    public interface Monitored {
        /** Whether data of a watch, or the response of a working server, has arrived since the last call. */
        boolean takeActivity();

        /** Sends a health check on this connection. Its success counts as activity. */
        Future<?> probe();

        /** Sends a ping, and returns whether any frame has arrived since the last call. */
        boolean ping();

        /** Closes the connection, so that its requests and watches continue on one of the given servers. */
        void abandon(Set<URI> live);
    }

    private static final class Silence {
        private int ticks;
        private @Nullable Future<?> probe;
        private final Set<URI> live = new HashSet<>();
        private int ticksSinceWitness;
        private int muteTicks;
    }

    private final List<URI> servers;
    private final Function<URI, CompletableFuture<Boolean>> witness;
    private final Map<Monitored, Silence> silences = new HashMap<>();
    private final Map<URI, CompletableFuture<Boolean>> witnesses = new HashMap<>();

    /** @param witness checks a server on a new connection, which it closes when the future completes or is cancelled */
    public ConnectionMonitor(List<URI> servers, Function<URI, CompletableFuture<Boolean>> witness) {
        this.servers = servers;
        this.witness = witness;
    }

    /** Must be called with a delay of {@link #TICK_MILLIS} between the calls, with all connections that are in use. */
    public synchronized void tick(Set<? extends Monitored> connections) {
        silences.keySet().retainAll(connections);
        Set<URI> live = takeLiveWitnesses();
        boolean suspicion = false;
        for (Monitored connection : connections) {
            suspicion |= check(connection, silences.computeIfAbsent(connection, _ -> new Silence()), live);
        }
        if (suspicion) {
            servers.forEach(server -> witnesses.computeIfAbsent(server, witness));
        } else {
            close();
        }
    }

    private Set<URI> takeLiveWitnesses() {
        Set<URI> live = new HashSet<>();
        witnesses.entrySet().removeIf(asked -> {
            Future.State state = asked.getValue().state();
            if (state == Future.State.SUCCESS && asked.getValue().resultNow()) {
                live.add(asked.getKey());
            }
            return state != Future.State.RUNNING;
        });
        return live;
    }

    /** Returns whether the connection needs a witness. */
    private static boolean check(Monitored connection, Silence silence, Set<URI> live) {
        if (connection.takeActivity()) {
            silence.ticks = 0;
            silence.ticksSinceWitness = 0;
            silence.muteTicks = 0;
            silence.live.clear();
            return false;
        }
        silence.ticks++;
        if (silence.ticks >= PROBE_TICKS) {
            silence.muteTicks = connection.ping() ? 0 : silence.muteTicks + 1;
        }
        if (silence.ticks > WITNESS_TICKS) {
            silence.live.addAll(live);
        }
        if (!silence.live.isEmpty() && silence.ticksSinceWitness++ >= GRACE_TICKS
                && (silence.muteTicks >= MUTE_TICKS || silence.ticks >= BUSY_TICKS)) {
            connection.abandon(Set.copyOf(silence.live));
        } else if (silence.ticks >= PROBE_TICKS && (silence.probe == null || silence.probe.isDone())) {
            silence.probe = connection.probe();
        }
        return silence.ticks >= WITNESS_TICKS;
    }

    /** Cancels the probes of witnesses. */
    @Override
    public synchronized void close() {
        witnesses.values().forEach(asked -> asked.cancel(true));
        witnesses.clear();
    }
}
