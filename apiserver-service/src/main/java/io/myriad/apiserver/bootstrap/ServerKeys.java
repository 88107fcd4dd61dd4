package io.myriad.apiserver.bootstrap;

import java.util.LinkedHashMap;
import java.util.Map;

import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.StoredKind;

/** One key per API server in the store, which expires unless it is renewed, like upstream's master leases. */
public final class ServerKeys {
    private static final int MAX_SERVERS = 1_000;

    private final KeyValueStore store;
    private final String prefix;
    private final String own;
    private final long ttlSeconds;

    /**
     * @param prefix the common prefix of the keys, with a trailing slash
     * @param server the name of this server, which is appended to the prefix
     */
    public ServerKeys(KeyValueStore store, String prefix, String server, long ttlSeconds) {
        this.store = store;
        this.prefix = prefix;
        this.own = prefix + server;
        this.ttlSeconds = ttlSeconds;
    }

    /** Writes this server's value with a fresh TTL and returns the revision. */
    public long renew(byte[] value) {
        KeyValueStore.KeyValue known = store.get(own);
        return known == null
                ? store.create(own, value, ttlSeconds)
                : store.replace(own, known.revision(), value, ttlSeconds);
    }

    /** Returns the values of all servers, sorted by server name. */
    public Map<String, byte[]> all() {
        return renewedAfter(0);
    }

    /** Like {@link #all}, but only for servers that have renewed their key after a revision. */
    public Map<String, byte[]> renewedAfter(long revision) {
        Map<String, byte[]> servers = new LinkedHashMap<>();
        try {
            for (KeyValueStore.KeyValue server : store.range(prefix, StoredKind.end(prefix), 0, MAX_SERVERS).items()) {
                if (server.revision() > revision) {
                    servers.put(server.key().substring(prefix.length()), server.value());
                }
            }
        } catch (KeyValueStore.CompactedException e) {
            throw new IllegalStateException(e); // The current revision is never compacted.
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
