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
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.ServerKeys;

/**
 * Keeps the connections of all API servers of a cluster level. Each server writes its number of connections into the
 * store, in a key that expires with it, reads those of the others, and gives away what {@link FairShare} says.
 *
 * <p>The clients of a server that has died arrive at the others long before its key expires. So that they are not sent back
 * to it, a server counts only connections that it had a turn ago, and servers that have written since.
 */
public final class ConnectionBalance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionBalance.class);
    private static final long TURN_SECONDS = 10;
    /** A server that has missed two turns is gone. */
    private static final long EXPIRY_SECONDS = 30;

    /** The connections of this server. */
    public interface Connections {
        /** How many there are. */
        int count();

        /** Asks the clients of so many to connect again, to any server. */
        void giveAway(int number);
    }

    private final ServerKeys servers;
    private final String own;
    private final FairShare share = new FairShare();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("connection-balance").factory());
    /** Of the last turn. */
    private int lastCount;
    private long lastRevision;

    /**
     * @param root what every key starts with, slash included
     * @param server identifies this server; another process in its place has another name
     */
    public ConnectionBalance(KeyValueStore store, String root, String server) {
        this.servers = new ServerKeys(store, root + "myriad/apiservers/", server, EXPIRY_SECONDS);
        this.own = server;
    }

    /** Whether no other API server is known now; also when the store does not say. */
    public boolean isAlone() {
        try {
            return others(0).isEmpty();
        } catch (StatusException unknown) {
            return true;
        }
    }

    /** Takes part with these connections from now on. */
    public void start(Connections connections) {
        timer.scheduleWithFixedDelay(() -> attempt(() -> turn(connections)), 0, TURN_SECONDS, TimeUnit.SECONDS);
    }

    private static void attempt(Isolated.Step step) {
        Isolated.run(LOG, "compare connections with other API servers", step);
    }

    void turn(Connections connections) {
        int count = connections.count();
        long revision = servers.renew(Integer.toString(count).getBytes(StandardCharsets.US_ASCII));
        List<Integer> others = others(lastRevision);
        int surplus = share.surplus(Math.min(count, lastCount), others);
        lastCount = count;
        lastRevision = revision;
        if (surplus > 0) {
            LOG.info("Asking {} of {} clients to connect again: the other API servers have {} connections", surplus,
                    count, others);
            connections.giveAway(surplus);
        }
    }

    /** The connections of each other server that has written after a revision. */
    private List<Integer> others(long revision) {
        Map<String, byte[]> others = servers.renewedAfter(revision);
        others.remove(own);
        return others.values().stream().map(count -> Integer.valueOf(new String(count, StandardCharsets.US_ASCII)))
                .toList();
    }

    /** Takes this server out: the others are to expect its clients. */
    @Override
    public void close() {
        timer.shutdownNow();
        attempt(servers::remove);
    }
}
