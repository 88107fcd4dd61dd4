package io.myriad.local.balancer;

import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The API servers behind the load balancer, with their readiness and their number of connections. Thread-safe. */
final class Backends {
    private final Map<URI, State> states = new LinkedHashMap<>();

    private static final class State {
        private boolean ready;
        private int connections;
    }

    /** Replaces the list of servers. A new one is not ready until it is {@link #report reported} to be. */
    synchronized void set(List<URI> servers) {
        states.keySet().retainAll(servers);
        servers.forEach(server -> states.computeIfAbsent(server, _ -> new State()));
    }

    /** Records the result of a probe, and returns whether it differs from the previous one. */
    synchronized boolean report(URI server, boolean ready) {
        State state = states.get(server);
        if (state == null || state.ready == ready) {
            return false;
        }
        state.ready = ready;
        return true;
    }

    /**
     * Chooses the ready server with the fewest connections, and counts one more for it. Without a ready one it chooses
     * another, whose errors tell a client more than a closed connection does.
     *
     * @param refused the servers that have not accepted this connection
     */
    synchronized Optional<URI> acquire(Set<URI> refused) {
        Optional<Map.Entry<URI, State>> chosen = states.entrySet().stream()
                .filter(entry -> !refused.contains(entry.getKey()))
                .min(Comparator.<Map.Entry<URI, State>, Boolean>comparing(entry -> !entry.getValue().ready)
                        .thenComparingInt(entry -> entry.getValue().connections));
        chosen.ifPresent(entry -> entry.getValue().connections++);
        return chosen.map(Map.Entry::getKey);
    }

    synchronized void release(URI server) {
        State state = states.get(server);
        if (state != null && state.connections > 0) {
            state.connections--;
        }
    }
}
