package io.myriad.control.client;

import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Selects the API server for requests. The current one is used until a connection fails, it answers several consecutive
 * requests with 429 or 5xx, or it sends GOAWAY, which is how servers rebalance clients. The next one is chosen at random,
 * avoiding failed servers if possible. Thread-safe.
 */
final class ServerPool {
    /** The number of consecutive 429 and 5xx responses after which another server is tried. */
    private static final int REFUSALS_MAX = 3;
    private static final long AVOID_NANOS = TimeUnit.SECONDS.toNanos(10);
    /**
     * The burst of server changes allowed on GOAWAY; after that, one per interval. A client with many connections can
     * exceed any one server's share, and the servers would otherwise pass it around forever.
     */
    private static final int MOVES_MAX = 4;
    private static final long MOVE_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** A server and its index in the list. */
    record Server(URI uri, int number) {}

    private final List<Server> servers;
    private final long[] failedAtNanos;
    private final boolean[] failed;
    private final LongSupplier nanoTime;
    private final RandomGenerator random;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Server current;
    private int refusals;
    /** The time at which the full burst of server changes is available again. */
    private long burstRefilledAtNanos;

    ServerPool(List<URI> uris, LongSupplier nanoTime, RandomGenerator random) {
        if (uris.isEmpty()) {
            throw new IllegalArgumentException("no server");
        }
        this.servers = IntStream.range(0, uris.size()).mapToObj(i -> new Server(uris.get(i), i))
                .toList();
        this.failedAtNanos = new long[uris.size()];
        this.failed = new boolean[uris.size()];
        this.nanoTime = nanoTime;
        this.random = random;
        this.current = servers.get(random.nextInt(servers.size()));
        this.burstRefilledAtNanos = nanoTime.getAsLong();
    }

    int size() {
        return servers.size();
    }

    /** Returns the server for the next request. */
    Server current() {
        return current;
    }

    /** Records a response other than 429 and 5xx. */
    void succeeded(Server server) {
        if (failed[server.number] || refusals > 0) { // racy reads: at worst the next response corrects the state
            lock.lock();
            try {
                failed[server.number] = false;
                refusals = 0;
            } finally {
                lock.unlock();
            }
        }
    }

    /** Records that a connection to the server failed, broke or timed out, or that its caches are stale. */
    void failed(Server server) {
        lock.lock();
        try {
            failed[server.number] = true;
            failedAtNanos[server.number] = nanoTime.getAsLong();
        } finally {
            lock.unlock();
        }
        leave(server);
    }

    /** Records a 429 or 5xx response. It may concern only one resource, so it never leads to a failed server. */
    void refused(Server server) {
        boolean tooMany;
        lock.lock();
        try {
            tooMany = server == current && ++refusals >= REFUSALS_MAX
                    && servers.stream().anyMatch(other -> other != server && !avoided(other));
        } finally {
            lock.unlock();
        }
        if (tooMany) {
            leave(server);
        }
    }

    /** Switches to one of the servers that are known to be live, unless the current one is among them. */
    void prefer(Set<URI> live) {
        lock.lock();
        try {
            if (!live.contains(current.uri)) {
                List<Server> choices = servers.stream().filter(server -> live.contains(server.uri)).toList();
                current = choices.get(random.nextInt(choices.size()));
                refusals = 0;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Handles a GOAWAY by switching servers, unless the client has switched too often. */
    void onGoAway(URI server) {
        lock.lock();
        try {
            long now = nanoTime.getAsLong();
            long rested = Math.max(0, burstRefilledAtNanos - now) + MOVE_INTERVAL_NANOS;
            if (current.uri.equals(server) && rested <= MOVES_MAX * MOVE_INTERVAL_NANOS) {
                burstRefilledAtNanos = now + rested;
                leave(current);
            }
        } finally {
            lock.unlock();
        }
    }

    private void leave(Server server) {
        lock.lock();
        try {
            if (server != current) {
                return; // another thread has already switched servers
            }
            refusals = 0;
            if (servers.size() == 1) {
                return;
            }
            int start = 1 + random.nextInt(servers.size() - 1);
            Server next = servers.get((server.number + start) % servers.size());
            for (int i = 0; i < servers.size() - 1 && avoided(next); i++) {
                int number = (next.number + 1) % servers.size();
                next = servers.get(number == server.number ? (number + 1) % servers.size() : number);
            }
            current = next;
        } finally {
            lock.unlock();
        }
    }

    private boolean avoided(Server server) {
        return failed[server.number] && nanoTime.getAsLong() - failedAtNanos[server.number] < AVOID_NANOS;
    }
}
