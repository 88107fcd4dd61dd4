package io.myriad.apiserver.balance;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.StatusException;
import io.myriad.apiserver.bootstrap.ServerKeys;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.storage.KeyValueStore;

/**
 * Balances client connections across the API servers of a cluster. Each server publishes its connection count in a
 * store key with a TTL, reads the counts of the others, and sheds as many connections as {@link FairShare} computes. In the same way, it
 * publishes its load, and moves the component that {@link WorkShare} chooses.
 *
 * <p>The clients of a failed server reconnect to the others long before its key expires. To avoid sending them back to
 * it, a server counts only the connections it had in the previous round, and only servers that have renewed their keys
 * since.
 */
public final class ConnectionBalancer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ConnectionBalancer.class);
    private static final long ROUND_SECONDS = 10;
    /** The TTL of a server's key, which expires after two missed rounds. */
    private static final long EXPIRY_SECONDS = 30;

    /** The client connections of this server. */
    public interface Connections {
        int count();

        /** Asks the clients of this many connections to reconnect, to any server. */
        void shed(int number);

        /** Returns the CPU time that each of the largest users has cost so far. */
        default Map<String, Long> cpuNanos() {
            return Map.of();
        }

        /** Whether a user's clients know all API servers. */
        default boolean isMovable(String user) {
            return false;
        }

        /** Asks all clients of a user to reconnect, to any server. */
        default void move(String user) {}
    }

    private final ServerKeys servers;
    private final ServerKeys loads;
    private final String own;
    private final WorkShare work = new WorkShare();
    private final FairShare share = new FairShare();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("connection-balance").factory());
    /** The connection count and the store revision of the previous round. */
    private int lastCount;
    private long lastRevision;

    /**
     * @param root the prefix of all keys, with a trailing slash
     * @param server a name that is unique to this server process
     */
    public ConnectionBalancer(KeyValueStore store, String root, String server) {
        this.servers = new ServerKeys(store, root + "myriad/apiservers/", server, EXPIRY_SECONDS);
        this.loads = new ServerKeys(store, root + "myriad/apiserver-loads/", server, EXPIRY_SECONDS);
        this.own = server;
    }

    /** Whether no other API server is currently registered; also true if the store cannot be read. */
    public boolean isAlone() {
        try {
            return others(servers, 0).isEmpty();
        } catch (StatusException e) {
            return true;
        }
    }

    /** Starts balancing these connections periodically. */
    public void start(Connections connections) {
        timer.scheduleWithFixedDelay(() -> attempt(() -> rebalance(connections)), 0, ROUND_SECONDS, TimeUnit.SECONDS);
    }

    private static void attempt(Isolated.Step step) {
        Isolated.run(log, "compare connections with other API servers", step);
    }

    void rebalance(Connections connections) {
        int count = connections.count();
        long revision = servers.renew(Integer.toString(count).getBytes(StandardCharsets.US_ASCII));
        List<Integer> others = others(servers, lastRevision);
        if (!others.isEmpty()) {
            shareWork(connections);
        }
        int surplus = share.surplus(Math.min(count, lastCount), others);
        lastCount = count;
        lastRevision = revision;
        if (surplus > 0) {
            log.info("Asking {} of {} clients to connect again: the other API servers have {} connections", surplus,
                    count, others);
            connections.shed(surplus);
        }
    }

    /** Publishes this server's load in thousandths of a core, and moves a user if another server has much less. */
    private void shareWork(Connections connections) {
        int load = work.measure(connections.cpuNanos(), System.nanoTime());
        loads.renew(Integer.toString(load).getBytes(StandardCharsets.US_ASCII));
        List<Integer> others = others(loads, lastRevision);
        work.userToMove(others, connections::isMovable).ifPresent(user -> {
            log.info("Asking {} to connect again: clients use {}m CPU here, and {} on the other API servers", user,
                    load,
                    others);
            connections.move(user);
        });
    }

    /** Returns the values of the other servers that have renewed their keys after a revision. */
    private List<Integer> others(ServerKeys keys, long revision) {
        Map<String, byte[]> others = keys.renewedAfter(revision);
        others.remove(own);
        return others.values().stream().map(count -> Integer.valueOf(new String(count, StandardCharsets.US_ASCII)))
                .toList();
    }

    /** Deregisters this server, so that the others do not shed connections to it. */
    @Override
    public void close() {
        timer.shutdownNow();
        attempt(servers::remove);
        attempt(loads::remove);
    }
}
