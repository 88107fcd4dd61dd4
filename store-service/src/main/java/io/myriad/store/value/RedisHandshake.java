package io.myriad.store.value;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.lettuce.core.KillArgs;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks made when the writing connection opens: that the server persists its data, that the key prefix belongs to
 * this member, and that no other connection writes for it.
 *
 * <p>The member's earlier connections are killed, since a late deletion in their buffers could remove a value that was
 * written again. The key {@code myriad:owner:PREFIX} keeps a second data directory from using a prefix.
 */
final class RedisHandshake implements RedisLink.Initializer {

    private static final Logger log = LoggerFactory.getLogger(RedisHandshake.class);
    private static final String POLICY = "maxmemory-policy";
    private static final String NO_EVICTION = "noeviction";
    private static final String APPEND_ONLY = "appendonly";
    private static final String APPEND_FORCE = "appendfsync";

    /** Prefix of owner keys. It differs from the prefix of value keys, so that clearing the values keeps the owner. */
    private static final String OWNER = "myriad:owner:";

    private final ValueStoreOptions options;
    private final ValueNamespace namespace;
    private final RedisTimeouts timeouts;
    private final RedisErrors errors;
    private final Pattern ownLine;

    /** @param name the client name of this member's write connections */
    RedisHandshake(ValueStoreOptions options, ValueNamespace namespace, String name, RedisTimeouts timeouts,
            RedisErrors errors) {
        this.options = options;
        this.namespace = namespace;
        this.timeouts = timeouts;
        this.errors = errors;
        ownLine = Pattern.compile("^id=(\\d+) .*\\bname=" + Pattern.quote(name) + " ", Pattern.MULTILINE);
    }

    @Override
    public void initialize(StatefulRedisConnection<byte[], byte[]> connection)
            throws IOException, ExecutionException, TimeoutException, InterruptedException {
        RedisAsyncCommands<byte[], byte[]> commands = connection.async();
        checkSettings(commands);
        checkOwner(commands);
        killOtherClients(commands);
    }

    private void checkSettings(RedisAsyncCommands<byte[], byte[]> commands)
            throws IOException, ExecutionException, TimeoutException, InterruptedException {
        Map<String, String> settings = new HashMap<>();
        try {
            for (String setting : List.of(POLICY, APPEND_ONLY, APPEND_FORCE)) {
                settings.putAll(timeouts.await(commands.configGet(setting)));
            }
        } catch (ExecutionException e) {
            if (!RedisErrors.isReply(e)) {
                throw e;
            }
            log.warn(
                    "Value store {} does not permit CONFIG GET, cannot verify its persistence: maxmemory-policy must be noeviction and appendonly must be yes",
                    options.address());
            return;
        }
        String evicts = settings.getOrDefault(POLICY, NO_EVICTION);
        if (!evicts.equals(NO_EVICTION)) {
            throw errors
                    .fault("may evict values when its memory is full: set its maxmemory-policy to noeviction, it is "
                            + evicts);
        }
        if (settings.size() < 3) {
            log.warn(
                    "Value store {} does not report all of maxmemory-policy, appendonly and appendfsync, cannot verify its persistence",
                    options.address());
        } else if (!"yes".equals(settings.get(APPEND_ONLY))) {
            // Redis snapshots can be an hour apart, and values written since then are no longer in the Raft log.
            log.warn(
                    "Value store {} has no append-only file and loses the values written since its last snapshot when it stops: set appendonly to yes",
                    options.address());
        } else if ("no".equals(settings.get(APPEND_FORCE))) {
            log.warn(
                    "Value store {} does not fsync and can lose the last 30 seconds of values when its machine fails: set appendfsync to always, or to everysec to lose at most one second",
                    options.address());
        }
    }

    /**
     * Verifies that this data directory owns its key prefix. Directories created before prefixes were unique may share
     * one, and the second would delete and overwrite the values of the first.
     */
    private void checkOwner(RedisAsyncCommands<byte[], byte[]> commands)
            throws IOException, ExecutionException, TimeoutException, InterruptedException {
        byte[] key = (OWNER + namespace.prefix()).getBytes(StandardCharsets.US_ASCII);
        byte[] own = namespace.owner().toString().getBytes(StandardCharsets.US_ASCII);
        byte[] owner = timeouts.await(commands.get(key));
        if (owner == null) {
            timeouts.await(commands.set(key, own, SetArgs.Builder.nx()));
            owner = timeouts.await(commands.get(key));
        }
        if (!Arrays.equals(owner, own)) {
            throw errors.fault("already has values of another data directory under prefix " + namespace
                    + ": use a separate server or database in --value-store, and an empty data directory");
        }
    }

    /**
     * Kills this member's earlier write connections. A stalled server could otherwise execute their commands after
     * those of this connection, and a late delete would remove a value that has been put again.
     */
    private void killOtherClients(RedisAsyncCommands<byte[], byte[]> commands)
            throws ExecutionException, TimeoutException, InterruptedException {
        try {
            long self = timeouts.await(commands.clientId());
            Matcher own = ownLine.matcher(timeouts.await(commands.clientList()));
            boolean listed = false;
            while (own.find()) {
                long id = Long.parseLong(own.group(1));
                if (id == self) {
                    listed = true;
                } else {
                    timeouts.await(commands.clientKill(KillArgs.Builder.id(id)));
                }
            }
            if (!listed) {
                log.warn(
                        "Value store {} does not list this connection, probably because of a proxy: commands sent before a disconnect may still run later",
                        options.address());
            }
        } catch (ExecutionException e) {
            if (!RedisErrors.isReply(e)) {
                throw e;
            }
            log.warn(
                    "Value store {} does not permit CLIENT ID, LIST and KILL: commands sent before a disconnect may still run later",
                    options.address());
        }
    }
}
