package io.myriad.apiserver.storage;

import java.util.LinkedHashMap;
import java.util.Map;

/** What the API servers of a cluster tell each other through the store: each has a key, which expires unless renewed. */
public final class ServerKeys {
    private static final int MAX_SERVERS = 1_000;

    private final KeyValueStore store;
    private final String prefix;
    private final String own;
    private final long ttlSeconds;

    /**
     * @param prefix what the keys of all servers start with, slash included
     * @param server the name of this server, the rest of its key
     */
    public ServerKeys(KeyValueStore store, String prefix, String server, long ttlSeconds) {
        this.store = store;
        this.prefix = prefix;
        this.own = prefix + server;
        this.ttlSeconds = ttlSeconds;
    }

    /** Writes the value of this server, which is valid for another time to live; returns the revision. */
    public long renew(byte[] value) {
        KeyValueStore.KeyValue known = store.get(own);
        return known == null
                ? store.create(own, value, ttlSeconds)
                : store.replace(own, known.revision(), value, ttlSeconds);
    }

    /** The values of all servers by name, in the order of names. */
    public Map<String, byte[]> all() {
        return renewedAfter(0);
    }

    /** As {@link #all}, without the servers that have written nothing after a revision. */
    public Map<String, byte[]> renewedAfter(long revision) {
        Map<String, byte[]> servers = new LinkedHashMap<>();
        try {
            for (KeyValueStore.KeyValue server : store.range(prefix, StoredKind.end(prefix), 0, MAX_SERVERS).items()) {
                if (server.revision() > revision) {
                    servers.put(server.key().substring(prefix.length()), server.value());
                }
            }
        } catch (KeyValueStore.CompactedException impossible) {
            throw new IllegalStateException(impossible); // The current revision is never compacted.
        }
        return servers;
    }

    /** Deletes the key of this server; returns whether there was one. */
    public boolean remove() {
        KeyValueStore.KeyValue known = store.get(own);
        if (known == null) {
            return false;
        }
        store.remove(own, known.revision());
        return true;
    }
}
